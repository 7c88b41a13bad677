// What a trial says beside its verdict: what was not put to the test, and what a reader may stumble over.
#include <algorithm>

#include "levels/text/unit_text.hpp"
#include "try/harness.hpp"

namespace ackboard::trial {

using namespace std::chrono_literals;

void Harness::add_notes() {
  tell_what_was_odd();
  tell_of_retry_queues();
  tell_of_replicas();
  tell_what_was_not_seen();
}

void Harness::tell_of_retry_queues() {
  if (retries_.longest_delay > 2s)
    answer_.notes.push_back("A payment that the guest had put aside came back after " +
                            std::to_string((retries_.longest_delay + 500ms) / 1s) +
                            " s. A shorter delay makes the trial faster.");
  if (!retries_.left_in.empty() && !own_broker_)
    answer_.notes.push_back("Messages of this trial are left in " + retries_.left_in + ", and will come to " +
                            options_.queue + ": purge both before the next.");
}

// Where the provider gets both copies of a job and nothing else is counted, a second process changes nothing.
void Harness::tell_of_replicas() {
  const auto kept_copy_away = [](const Schedule* each) {
    if (each->is_crowd || !makes_copy(each->faults.front().action)) return false;
    return !each->jobs[each->faults.front().moment.job - 1].seen_of_copy.contains(MomentKind::charged);
  };
  const bool may_matter = counts_rows_ || std::any_of(tried_.begin(), tried_.end(), kept_copy_away);
  if (replica_fails_) {
    answer_.notes.emplace_back(
        "A second process of the guest does not run beside the first. If there never are two, say "
        "--replicas 1.");
  } else if (options_.transport == Transport::webhook && !further_.has_replica && may_matter) {
    answer_.notes.emplace_back(
        "All events went to one process. Where two run, a lock in memory keeps no copy away: --replicas 2 "
        "tries "
        "that.");
  }
}

// A window that nobody looked into may be open.
void Harness::tell_what_was_not_seen() {
  const std::string where =
      operations_.empty() ? "between the delivery and its answer" : "between these moments";
  const std::string what = options_.database.empty()
                               ? "commits to a database (--database shows those of PostgreSQL), files"
                               : "files, other databases";
  answer_.notes.push_back("Not seen: what the guest does " + where + ", such as " + what +
                          " and calls to others than PAYMENTS_URL. A death there was not tried.");
  answer_.notes.emplace_back(
      "Repeats came within seconds, and an outage was over with the next request" +
      std::string(options_.most_faults > 1 ? " but one" : " (--faults 2 tries pairs)") +
      ". What the clock changes, such "
      "as a key made of the date or a record that expires, and a limit of tries were not put to the test.");
  if (options_.wait == 0ms)
    answer_.notes.emplace_back(
        "Not waited for: a timeout of the guest, and its retries seconds after an error. --wait 10s does.");
  const bool has_committed =
      std::any_of(answer_.sights.begin(), answer_.sights.end(),
                  [](const Sight& sight) { return sight.kind == MomentKind::committed; });
  if (has_committed)
    answer_.notes.emplace_back(
        "Not tried: a database that refuses the connection of a relay, or of a pool that is filled in "
        "advance.");
  if (answer_.sees_commits && !has_committed)
    answer_.notes.emplace_back("The guest committed nothing to its database for a payment.");
  const bool was_crowded = !tried_.empty() && tried_.back()->is_crowd;
  const bool is_broken = std::any_of(answer_.rows.begin(), answer_.rows.end(),
                                     [](const TrialRow& row) { return is_break(row.outcome); });
  if (!charges_name_jobs_ && !is_broken)
    answer_.notes.emplace_back(
        "Not tried: different payments at once, for a request to the provider does not name its payment.");
  if (was_crowded && charges_name_jobs_ && !answer_.crowd && !is_broken)
    answer_.notes.emplace_back(
        "Many payments at once broke nothing either. Races between them are met by chance, so that proves "
        "nothing.");
}

// Whether a message that the guest publishes got out more often than without faults.
bool Harness::has_repeated_messages(const Schedule& schedule) const {
  const Job& quiet = schedules_.front().jobs.back();
  return std::any_of(schedule.jobs.begin(), schedule.jobs.end(), [&](const Job& job) {
    return std::any_of(destinations_.begin(), destinations_.end(), [&](const std::string& destination) {
      return count_of(job.messages, destination) > count_of(quiet.messages, destination);
    });
  });
}

void Harness::tell_what_was_odd() {
  const auto repeated = std::count_if(tried_.begin(), tried_.end(),
                                      [this](const Schedule* each) { return has_repeated_messages(*each); });
  if (repeated > 0)
    answer_.notes.push_back(
        "Under " + counted(static_cast<std::size_t>(repeated), "fault") +
        " a message of the guest's own was published more than once: whoever reads it has "
        "to know a repeat.");
  if (!destinations_.empty() && !own_broker_)
    answer_.notes.push_back("What the guest published to " + destinations_.front() +
                            " stays at your broker: Ackboard empties no queue but " + options_.queue + ".");
  const auto waited =
      std::count_if(tried_.begin(), tried_.end(), [](const Schedule* each) { return each->was_waited_for; });
  if (waited > 0)
    answer_.notes.push_back("After " + counted(static_cast<std::size_t>(waited), "fault") +
                            " a payment waited until the broker closed the channel for want of an "
                            "acknowledgment: 30 minutes at RabbitMQ. Give a message back, or end, when its "
                            "handler fails.");
  if (longest_lease_ > 2s)
    answer_.notes.push_back(
        "After a fault the guest refused a payment for " + std::to_string(longest_lease_ / 1s) +
        " s and then did it, as a lease makes it. A shorter one makes the trial faster." +
        (longest_lease_ + 1s > kLongestHold
             ? " Not tried: a copy that works for longer than its lease; give it 5 s for that."
             : ""));
  if (relay_.has_failed) {
    answer_.notes.push_back(
        "The guest does work later, by a relay, and \"never\" means: not in " +
        std::to_string(kLongestLease / 1s) +
        " s without a new start. Let the relay outlive errors, and take up what a dead process had begun. If "
        "it does so after longer, make that shorter for the trial.");
  } else if (!relay_.is_known && relay_.longest_in_vain > 0ms) {
    answer_.notes.emplace_back(
        "What was missing was waited for only for seconds, as there was no sign of a relay that does it "
        "later.");
  }
  const auto trusts_message_id = [](const Sight& sight) {
    return sight.key.find(kMessageId) != std::string::npos;
  };
  if (std::any_of(answer_.sights.begin(), answer_.sights.end(), trusts_message_id))
    answer_.notes.emplace_back(
        "Its key is made from message_id. Not tried: a producer that publishes a payment again with a new "
        "one.");
  if (strangers_ > 0)
    answer_.notes.push_back(std::to_string(strangers_) +
                            " requests to the provider named no payment and were not counted.");
}

}  // namespace ackboard::trial
