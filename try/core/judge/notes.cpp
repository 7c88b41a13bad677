// The notes beside a verdict, and the list "Not tested".
#include <algorithm>

#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/findings.hpp"
#include "try/core/judge/progress.hpp"
#include "try/core/judge/refusals.hpp"
#include "try/core/judge/sequence_state.hpp"

namespace ackboard::trial {
namespace {

std::string whole_seconds(Millis time) { return std::to_string(time / std::chrono::seconds(1)) + " s"; }

std::string lifetime_text(Millis time) {
  for (const auto& [seconds, unit] :
       {std::pair(86'400, "day"), {3'600, "hour"}, {60, "minute"}, {1, "second"}}) {
    const std::chrono::seconds one(seconds);
    if (time % one == Millis(0)) return counted(static_cast<std::size_t>(time / one), unit);
  }
  return std::to_string(time.count()) + " ms";
}

void add_margins(const History& history, TrialAnswer& answer) {
  const bool has_expiry =
      std::ranges::any_of(finished_runs(history), [](const Run& run) { return run.ends_keys(); });
  for (const auto& [key, lifetime] : history.traits.expiring_keys) {
    if (has_expiry && lifetime < std::chrono::seconds(history.traits.further.retry_window_s)) continue;
    const std::string form = with_ids_named(key, history.fault_free().jobs.back().id);
    if (form != key)
      answer.notes.push_back(
          "The Redis key " + form + " expires after " + lifetime_text(lifetime) +
          ". If it deduplicates payments, that is your margin: a later redelivery is processed again. " +
          std::string(answer.source->retry_window));
  }
}

bool repeats_message(const History& history, const Run& run) {
  const Job& usual = history.fault_free().jobs.back();
  return std::ranges::any_of(run.jobs, [&](const Job& job) {
    return std::ranges::any_of(history.baseline.destinations, [&](const std::string& destination) {
      return count_of(job.messages, destination) > count_of(usual.messages, destination);
    });
  });
}

bool repeats_mail(const History& history, const Run& run) {
  const std::uint32_t usual = history.fault_free().jobs.back().mails;
  return !run.has_other_types() && !run.has_sequence() &&
         std::ranges::any_of(run.jobs, [&](const Job& job) { return usual > 0 && job.mails > usual; });
}

bool stopped_duplicate(const Run& run) {
  return run.is_serial() && kind_of(run.faults.front().action).makes(Move::redeliver) &&
         !run.jobs[run.faults.front().moment.job - 1].seen_of_copy.contains(MomentKind::charged);
}

void add_observations(const History& history, std::vector<std::string>& notes) {
  const Traits& traits = history.traits;
  std::size_t repeats = 0, mails = 0, timeouts = 0;
  for (const Run& run : finished_runs(history)) {
    if (!run.has_sequence() && repeats_message(history, run)) ++repeats;
    if (repeats_mail(history, run)) ++mails;
    if (run.had_ack_timeout) ++timeouts;
  }
  if (repeats > 0)
    notes.push_back("Under " + counted(repeats, "fault") +
                    ", your consumer published a message more than once. The consumers of that message must "
                    "deduplicate it.");
  if (mails > 0)
    notes.push_back("Under " + counted(mails, "fault") +
                    ", your consumer sent a mail more than once. SMTP has no idempotency keys, so that is a "
                    "failure only if it had finished the payment, had gone on to another call or mail, or "
                    "ran two copies without a lock.");
  if (!history.baseline.destinations.empty() && !traits.shared_queue.empty())
    notes.push_back("The messages that your consumer published to " + history.baseline.destinations.front() +
                    " remain on your broker. Ackboard purges only the queue " + traits.shared_queue + ".");
  if (timeouts > 0)
    notes.push_back("After " + counted(timeouts, "fault") +
                    ", a payment stayed unacknowledged until the broker closed the channel, which takes "
                    "RabbitMQ 30 minutes by default. When a handler fails, nack the message or exit.");
  const bool has_skipped =
      std::ranges::any_of(history.runs, [](const Run& run) { return run.skipped > Elapsed(0); });
  if (traits.longest_lease > Timeouts::kWorthANote && !has_skipped)
    notes.push_back(
        "After a fault, your consumer rejected a payment for " + whole_seconds(traits.longest_lease) +
        " and then processed it, which suggests a lease. A shorter lease makes the trial faster.");
  if (traits.relay_has_failed && !has_skipped) {
    notes.push_back(
        "Your consumer has a relay (a background task that finishes work later), so \"never\" means not "
        "within " +
        whole_seconds(Timeouts::kLease) +
        " and without a restart. The relay must survive errors and resume the work of a crashed process. "
        "If it does so only after a longer delay, shorten that delay for the trial. After the first loss, "
        "Ackboard waits only a few seconds, except with --keep-going or --baseline.");
  } else if (!traits.has_relay && traits.gave_up_waiting && !has_skipped && traits.lost_clock.empty()) {
    notes.emplace_back(
        "Ackboard waited only a few seconds for missing work, because it saw no background task that would "
        "finish the work later. If your consumer has one, add --wait 30s.");
  }
  const auto has_message_id = [](const Sight& sight) { return sight.key.find(kMessageId) != sight.key.npos; };
  if (std::ranges::any_of(history.baseline.sights, has_message_id))
    notes.emplace_back(
        "Your idempotency key is derived from message_id, so it will not match if a producer publishes the "
        "payment again with a new message_id.");
  if (traits.longest_retry > Timeouts::kWorthANote)
    notes.push_back("A payment returned from a retry queue after " +
                    whole_seconds(traits.longest_retry + Millis(500)) +
                    ". A shorter delay makes the trial faster.");
  if (!traits.filled_retry_queue.empty() && !traits.shared_queue.empty())
    notes.push_back("Messages from this trial remain in " + traits.filled_retry_queue +
                    " and will return to " + traits.shared_queue +
                    ". Purge both queues before the next trial.");
}

}  // namespace

void add_notes(const TrialOptions& options, const History& history, TrialAnswer& answer) {
  const Traits& traits = history.traits;
  const bool commits = std::ranges::count(answer.sights, MomentKind::committed, &Sight::kind) > 0;
  const bool passes = std::ranges::none_of(answer.rows, is_new_failure);
  add_observations(history, answer.notes);
  add_margins(history, answer);
  answer.reruns_at_once = !traits.immediate_rerun.empty();
  if (answer.reruns_at_once && traits.has_recurring_work) answer.notes.push_back(traits.immediate_rerun);
  note_refusals(history, answer);
  const std::size_t known_gaps = answer.not_tested.size();
  if (passes) note_unshared_account(history, answer);
  // Without --setup, no seeded row can lead from a payment to its customer.
  if (options.setting("setup").empty() && answer.not_tested.size() > known_gaps)
    answer.standing_limits.insert(answer.not_tested.back());
  add_sequence_notes(options, history, answer);
  answer.notes.insert(answer.notes.end(), traits.notes.begin(), traits.notes.end());
  answer.repeats_mails =
      std::ranges::any_of(finished_runs(history), [&](const Run& run) { return repeats_mail(history, run); });
  if (traits.sees_commits && !commits)
    answer.notes.emplace_back("Your consumer committed nothing to the database for a payment.");
  const auto gap = [&](bool applies, std::string_view text) {
    if (applies) answer.not_tested.emplace_back(text);
  };
  const auto limit = [&](bool applies, std::string_view text) {
    if (applies) answer.add_standing_limit(std::string(text));
  };
  // If the provider receives both copies and nothing else is counted, a second process changes nothing.
  const bool replica_matters =
      answer.counts_rows || std::ranges::any_of(finished_runs(history), stopped_duplicate);
  gap(traits.longest_lease + std::chrono::seconds(1) > Timeouts::kHold,
      "a handler that outlives its lease (shorten the lease to 5 s)");
  gap(replica_matters && !source_has(*answer.source, SourceProperty::duplicates_in_second_process) &&
          !traits.further.has_replica && !traits.replica_fails,
      "duplicates sent to a second process, which an in-memory lock cannot stop (add --replicas 2)");
  const bool sees_writes =
      traits.has_store() || std::ranges::count(answer.sights, MomentKind::written, &Sight::kind) > 0;
  gap(!sees_writes, "crashes around database commits (for PostgreSQL, add --database)");
  gap(!traits.privileged_program.empty(), "crashes around SQLite commits, because " +
                                              traits.privileged_program +
                                              " cannot gain privileges while Ackboard watches them");
  gap(!traits.watches_sqlite && !sees_writes && traits.privileged_program.empty(),
      "crashes around SQLite commits, which this system does not let Ackboard observe");
  gap(!answer.other_servers.empty(),
      "crashes around requests to " + listed(answer.other_servers) + " (add --proxy)");
  limit(true, "crashes around file writes or calls to services without --proxy");
  gap(!options.setting("skip").empty(), "the faults in --skip: " + options.setting("skip"));
  limit(options.wait == Millis(0), "your timeouts and delayed retries (add --wait 10s)");
  limit(true,
        std::string("records that expire after more than a day or by a server's own timer, ") +
            (traits.further.has_long_outage ? "a broker's delivery limit and longer outages (raise --outage)"
             : answer.is_one_fault          ? "retry limits and long outages"
                                            : "and retry limits"));
  limit(!answer.source->not_tested.empty(), answer.source->not_tested);
  std::set<std::string> gaps = traits.gaps;
  for (const Run& run : finished_runs(history)) gaps.insert(gap_of(options, history, run));
  for (const std::string& each : gaps) gap(!each.empty(), each);
  limit(commits, "dates that come from column defaults, triggers or database functions");
  limit(commits, "refused database connections of a background task or a prefilled pool");
  gap(options.jobs == 1 && passes && !answer.is_one_fault, "faults on later payments (use --jobs 2 or more)");
  gap(!traits.charges_name_jobs && passes,
      "different payments at once, except in races (include the payment ID in each provider request and "
      "mail)");
}

}  // namespace ackboard::trial
