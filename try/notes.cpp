// What a trial says beside its verdict: what was not put to the test, and what a reader may stumble over.
#include <algorithm>

#include "io/text/unit_text.hpp"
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
    answer_.notes.push_back("A payment returned from a retry queue after " +
                            std::to_string((retries_.longest_delay + 500ms) / 1s) +
                            " s. A shorter delay makes the trial faster.");
  if (!retries_.left_in.empty() && !own_broker_)
    answer_.notes.push_back("Messages from this trial remain in " + retries_.left_in +
                            " and will return to " + options_.queue +
                            ". Purge both queues before the next trial.");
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
        "A second process of your consumer could not run alongside the first. If you never run two, add "
        "--replicas 1.");
  } else if (options_.transport == Transport::webhook && !further_.has_replica && may_matter) {
    answer_.not_tested.emplace_back(
        "duplicates sent to a second process, which an in-memory lock cannot stop (add --replicas 2)");
  }
}

// Lists the gaps in this trial, so that a pass is not mistaken for a proof.
void Harness::tell_what_was_not_seen() {
  std::vector<std::string>& gaps = answer_.not_tested;
  if (options_.database.empty()) {
    gaps.emplace_back("crashes around database commits (for PostgreSQL, add --database)");
    gaps.emplace_back("crashes around file writes or calls to other services");
  } else {
    gaps.emplace_back("crashes around file writes or calls to other databases and services");
  }
  if (answer_.is_one_fault) {
    gaps.emplace_back("all other faults (remove --fault)");
  } else if (options_.most_faults > 1) {
    gaps.emplace_back("more than two faults in one run");
  } else {
    gaps.emplace_back(answer_.pairs.empty() ? "two faults in one run (add --faults 2)"
                                            : "most pairs of faults (add --faults 2)");
  }
  if (options_.wait == 0ms) gaps.emplace_back("your timeouts and delayed retries (add --wait 10s)");
  gaps.emplace_back("date-based keys, expiring records, retry limits and long outages");
  gaps.emplace_back(options_.transport == Transport::webhook
                        ? "two different events for one payment, and events that arrive out of order"
                        : "a producer that publishes a payment twice, and messages that arrive out of order");
  const bool has_committed =
      std::any_of(answer_.sights.begin(), answer_.sights.end(),
                  [](const Sight& sight) { return sight.kind == MomentKind::committed; });
  if (has_committed)
    gaps.emplace_back("refused database connections of a background task or a prefilled pool");
  if (answer_.sees_commits && !has_committed)
    answer_.notes.emplace_back("Your consumer committed nothing to the database for a payment.");
  const bool was_crowded = !tried_.empty() && tried_.back()->is_crowd;
  const bool is_broken = std::any_of(answer_.rows.begin(), answer_.rows.end(),
                                     [](const TrialRow& row) { return is_break(row.outcome); });
  if (options_.jobs == 1 && !is_broken && !answer_.is_one_fault)
    gaps.emplace_back("faults on later payments, which expose counter-based keys (use --jobs 2 or more)");
  if (!charges_name_jobs_ && !is_broken)
    gaps.emplace_back("different payments at once (include the payment ID in each provider request)");
  if (was_crowded && charges_name_jobs_ && !answer_.crowd && !is_broken)
    answer_.notes.emplace_back(
        "Runs with many payments at once found no failure. They hit races only by chance, so a race may "
        "remain.");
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
    answer_.notes.push_back("Under " + counted(static_cast<std::size_t>(repeated), "fault") +
                            ", your consumer published a message more than once. The consumers of that "
                            "message must deduplicate it.");
  if (!destinations_.empty() && !own_broker_)
    answer_.notes.push_back("The messages that your consumer published to " + destinations_.front() +
                            " remain on your broker. Ackboard purges only the queue " + options_.queue + ".");
  const auto waited =
      std::count_if(tried_.begin(), tried_.end(), [](const Schedule* each) { return each->was_waited_for; });
  if (waited > 0)
    answer_.notes.push_back(
        "After " + counted(static_cast<std::size_t>(waited), "fault") +
        ", a payment stayed unacknowledged until the broker closed the channel, which takes RabbitMQ 30 "
        "minutes by default. When a handler fails, nack the message or exit.");
  if (longest_lease_ > 2s)
    answer_.notes.push_back(
        "After a fault, your consumer rejected a payment for " + std::to_string(longest_lease_ / 1s) +
        " s and then processed it, which suggests a lease. A shorter lease makes the trial faster.");
  if (longest_lease_ + 1s > kLongestHold)
    answer_.not_tested.emplace_back("a handler that outlives its lease (shorten the lease to 5 s)");
  if (relay_.has_failed) {
    answer_.notes.push_back(
        "Your consumer has a relay (a background task that finishes work later), so \"never\" means not "
        "within " +
        std::to_string(kLongestLease / 1s) +
        " s and without a restart. The relay must survive errors and resume the work of a crashed process. "
        "If it does so only after a longer delay, shorten that delay for the trial.");
  } else if (!relay_.is_known && relay_.longest_in_vain > 0ms) {
    answer_.notes.emplace_back(
        "Ackboard waited only a few seconds for missing work, because it saw no background task that would "
        "finish the work later.");
  }
  const auto trusts_message_id = [](const Sight& sight) {
    return sight.key.find(kMessageId) != std::string::npos;
  };
  if (std::any_of(answer_.sights.begin(), answer_.sights.end(), trusts_message_id))
    answer_.notes.emplace_back(
        "Your idempotency key is derived from message_id, so it will not match if a producer publishes the "
        "payment again with a new message_id.");
  if (strangers_ > 0)
    answer_.notes.push_back("Ackboard did not count " + counted(strangers_, "provider request") +
                            " that named no payment.");
}

}  // namespace ackboard::trial
