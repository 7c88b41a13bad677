// How to fix what a trial found.
#include <algorithm>
#include <boost/algorithm/string/join.hpp>

#include "io/text/quoted_text.hpp"
#include "try/core/judge/lost_clock.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial {
namespace {

std::string advice_on_untestable(const TrialRow& row) {
  if (row.harms.empty() || row.faults.empty()) return "";
  const std::string action(action_words(row.faults.front().action).name);
  return "Check what your consumer did in the \"" + action +
         "\" run. If that fault does not apply to your consumer, add --skip \"" + action + "\".";
}

std::string advice_on_waiting(const TrialAnswer& answer) {
  return "outlast them with " + wait_to_outlast(answer.longest_lease);
}

std::string advice_on_doubt(const TrialRow& row, const TrialAnswer& answer) {
  const bool is_scheduled =
      answer.source != nullptr && source_has(*answer.source, SourceProperty::exits_after_work);
  switch (row.doubt) {
    case Doubt::put_off:
      if (row.horizon.count() > 0) return "Raise --horizon past the time at which the work may be due.";
      if (answer.has_lost_clock && answer.longest_lease.count() == 0 && is_scheduled)
        return "If no later run makes up for such work, add --real-time, which counts it as lost.";
      if (answer.has_lost_clock && answer.longest_lease.count() == 0)
        return "If no timer of your consumer finishes such work, add --real-time, which counts it as lost. "
               "Otherwise shorten the timer for the trial, and outlast it with --wait.";
      if (answer.has_lost_clock)
        return "Shorten your leases and timers for the trial, or " + advice_on_waiting(answer) +
               ". If no timer would finish the work, add --real-time, which counts late work as lost.";
      if (is_scheduled)
        return "Let Ackboard skip time, with temporary servers, or shorten your lock to less than 30 s "
               "for the trial. If the lock never expires, treat this as a failure. Remove it before "
               "the next trial.";
      if (!row.harms.contains(Harm::never_accepted))
        return "If a lease or a retry delay blocks the payment, shorten both to less than 30 s for the "
               "trial, or " +
               advice_on_waiting(answer) +
               ". If there is no lease or delay, treat this as a failure: "
               "your consumer will never process the payment.";
      return "If a lease blocks the payment, shorten the lease to less than 30 s for the trial. If there is "
             "no lease, treat this as a failure: your consumer will never accept the payment. Respond to a "
             "duplicate with 2xx.";
    case Doubt::still_waits:
      if (!row.faults.empty() && !row.faults.front().order.empty() &&
          (is_extra(row.faults.front().action) || makes_copy(row.faults.front().action)))
        return "If your consumer rightly retries a message until an earlier one has come, add --skip "
               "\"sequence order\".";
      if (!row.faults.empty() && row.faults.front().action == FaultAction::decline)
        return "Look for a lock or a wait that a declined charge leaves behind.";
      if (row.exhausts_pool)
        return "Look for a handler that takes a second connection from the pool while it holds the first.";
      if (row.faults.empty()) return "";  // a burst, in which the consumer may only be slow
      if (!source_has(*answer.source, SourceProperty::hides_deliveries))
        return "Shorten the retry delay to less than 30 s for the trial.";
      return "Shorten the queue's retry delay and locks for the trial, or " + advice_on_waiting(answer) +
             "." +
             std::string(answer.queue_library == "BullMQ" || answer.queue_library == "pg-boss"
                             ? " For BullMQ and pg-boss, leave out --unfinished, so that Ackboard ends the "
                               "locks itself."
                             : "");
    case Doubt::ignored:
      return "If each payment must count, deduplicate by the ID of the payment or invoice. If the effect "
             "rightly happens once for each customer, add --skip related.";
    case Doubt::may_have_expired:
      return "Finish a payment however late its redelivery comes. If the change rightly lasts for less than "
             "a day, add --skip \"next day\".";
    case Doubt::drift:
      return "Use --setup or a seed to give every payment the same conditions. If the value may vary, accept "
             "that with --review. Otherwise look for stored data that an earlier fault has damaged.";
    case Doubt::slow_start:
      return kMoreStartTime;
    case Doubt::not_hit:
      if (row.miss == Miss::not_testable) return advice_on_untestable(row);
      if (row.miss == Miss::no_second_process)
        return "Check that a second process can start beside the first. If you never run two, add --replicas "
               "1.";
      return "";
  }
  return "";
}

std::string advice_on_unseen_effects(const TrialAnswer& answer) {
  if (!answer.unchanged_states.empty()) {
    return "Send an event that your consumer acts on with --event, or let --setup start from another value. "
           "Otherwise a payment that is ignored looks like one that is processed.";
  }
  if (answer.is_watch_refused && answer.other_servers.empty())
    return "Run the trial where Ackboard can install a seccomp listener, which it needs to see SQLite. This "
           "system refused it, as happens when another listener exists, such as that of WSL 2 with mirrored "
           "networking. Ackboard injects no fault at a write to a plain file.";
  const std::string servers =
      answer.other_servers.empty()
          ? ""
          : " Your consumer connected to " + listed(answer.other_servers) + " without a proxy.";
  return "Let Ackboard see the write, so that it can inject faults around it: add --database for PostgreSQL, "
         "--smtp for mail, or --proxy NAME=HOST:PORT for any other server." +
         servers +
         " Ackboard sees SQLite only on Linux 5.8 or later and without sudo, and injects no fault at a write "
         "to a plain file.";
}

}  // namespace

std::vector<std::string> advice_for(const TrialAnswer& answer) {
  std::vector<std::string> advice;
  const auto add = [&](const std::string& given) {
    const std::string text = advice_to_show(answer, given);
    if (!text.empty() && std::ranges::count(advice, text) == 0) advice.push_back(text);
  };
  for (const Cause& cause : causes_of(answer)) std::ranges::for_each(cause.fixes, add);
  if (first_failure(answer) != nullptr || !answer.wrong_effects.empty()) return advice;
  if (answer.shares_transactions)
    add("Give each handler its own connection from BEGIN to COMMIT. A BEGIN arrived on a connection with an "
        "open transaction, so one handler can commit or roll back another's work.");
  for (const TrialRow* const row : runs_of(answer)) {
    if (!is_new_doubt(*row)) continue;
    add(answer.clock_fix);
    add(advice_on_doubt(*row, answer));
  }
  if (!answer.doubts.empty()) add(answer.clock_fix);
  for (const auto& doubt : answer.doubts) add(doubt.second);
  if (!answer.unseen_effects.empty()) add(advice_on_unseen_effects(answer));
  return advice;
}

}  // namespace ackboard::trial
