// How to fix what a trial found.
#include <algorithm>
#include <array>
#include <string_view>

#include "io/text/quoted_text.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial {
namespace {

// The questions that the rules below ask about a trial.
class Symptoms {
 public:
  explicit Symptoms(const TrialAnswer& trial)
      : answer(trial), runs_(runs_of(trial)), first_(first_failure(trial)) {}

  template <typename Predicate>
  [[nodiscard]] bool any_failure(Predicate matches) const {
    return std::any_of(runs_.begin(), runs_.end(),
                       [&](const TrialRow* row) { return is_break(row->outcome) && matches(*row); });
  }
  [[nodiscard]] bool has(Harm harm) const {
    return any_failure([harm](const TrialRow& row) { return row.harms.contains(harm); });
  }
  [[nodiscard]] bool fails_with(FaultAction action) const {
    return any_failure(
        [action](const TrialRow& row) { return !row.faults.empty() && row.faults.front().action == action; });
  }
  [[nodiscard]] bool reuses_key() const {
    return any_failure([](const TrialRow& row) { return row.was_refused; });
  }
  // Whether a payment was lost although the consumer kept running.
  [[nodiscard]] bool loses_work() const {
    return any_failure([](const TrialRow& row) {
      const bool is_extra_only = !row.faults.empty() && is_extra(row.faults.front().action);
      const bool is_left_behind = row.outcome == Outcome::lost && row.harms.contains(Harm::wrong_state);
      return (misses_something(row) || is_left_behind) && !is_extra_only && !row.lacks_only_messages &&
             !row.harms.contains(Harm::no_recovery);
    });
  }
  // Whether the first failure, unless it is the concurrent run, includes this action.
  [[nodiscard]] bool first_has(FaultAction action) const {
    return first_ != nullptr && !is_only_concurrent() &&
           std::any_of(first_->faults.begin(), first_->faults.end(),
                       [action](const TrialFault& fault) { return fault.action == action; });
  }
  [[nodiscard]] bool first_ends_with(FaultAction action, MomentKind kind) const {
    return first_has(action) && first_->faults.back().action == action &&
           first_->faults.back().moment.kind == kind;
  }
  [[nodiscard]] bool uses_enqueue() const { return answer.source->selector.name == "enqueue"; }
  [[nodiscard]] bool is_only_concurrent() const { return answer.crowd && first_ == &*answer.crowd; }
  // Whether nothing failed and a run is inconclusive for this reason.
  [[nodiscard]] bool doubts(Doubt doubt) const {
    return first_ == nullptr && std::any_of(runs_.begin(), runs_.end(), [doubt](const TrialRow* row) {
             return row->outcome == Outcome::inconclusive && row->doubt == doubt;
           });
  }

  static bool misses_something(const TrialRow& row) {
    return row.harms.contains(Harm::missing_charge) || row.harms.contains(Harm::missing_effect) ||
           row.harms.contains(Harm::missing_message) || row.harms.contains(Harm::never_accepted);
  }

  const TrialAnswer& answer;

 private:
  std::vector<const TrialRow*> runs_;
  const TrialRow* first_;
};

bool is_lost_at_database_error(const TrialRow& row) {
  if (!Symptoms::misses_something(row) || row.faults.empty()) return false;
  const MomentKind kind = row.faults.back().moment.kind;
  return kind == MomentKind::queried || kind == MomentKind::connecting;
}

bool is_lost_with_first_copy(const TrialRow& row) {
  return Symptoms::misses_something(row) && row.faults.size() > 1 && makes_copy(row.faults.front().action);
}

bool is_left_hanging(const TrialRow& row) {
  return row.harms.contains(Harm::no_recovery) && !row.was_refused;
}

struct AdviceRule {
  bool (*applies)(const Symptoms&);
  std::string_view text;  // empty: the advice of the source
};

// Every rule that applies is printed, in this order.
constexpr std::array kAdviceRules{
    AdviceRule{[](const Symptoms& seen) { return seen.fails_with(FaultAction::second_event); },
               "Deduplicate by the payment's ID and the event type, not by the event ID. A provider can send "
               "two events for one payment."},
    AdviceRule{
        [](const Symptoms& seen) {
          return seen.fails_with(FaultAction::late_event) || seen.fails_with(FaultAction::replay);
        },
        "Do not assume that events arrive in order. Check each event's type, and ignore one that is older "
        "than the stored state, or fetch the current object from the provider."},
    AdviceRule{
        [](const Symptoms& seen) { return seen.fails_with(FaultAction::republish); },
        "Deduplicate every message, not only one that is marked as redelivered. A publisher that misses "
        "its confirm sends the message again."},
    AdviceRule{
        [](const Symptoms& seen) { return seen.has(Harm::missing_mail); },
        "Write the mail to an outbox table in the same transaction as the effect, and send it from there "
        "until the mail server accepts it."},
    AdviceRule{[](const Symptoms& seen) { return seen.has(Harm::duplicate_mail); },
               "Record that the mail was sent, and do not send it again on a redelivery."},
    AdviceRule{
        [](const Symptoms& seen) { return seen.reuses_key(); },
        "Derive the idempotency key from the payment ID, never from a delivery tag or a counter, and send an "
        "identical request on every retry. The provider received one key for two different requests."},
    AdviceRule{[](const Symptoms& seen) {
                 return seen.has(Harm::duplicate_charge) && !seen.reuses_key() && seen.answer.has_keys;
               },
               "Send an Idempotency-Key derived from the payment ID with every charge. A record in your own "
               "database cannot prevent a second charge at the provider."},
    AdviceRule{[](const Symptoms& seen) {
                 return seen.has(Harm::duplicate_charge) && !seen.reuses_key() && !seen.answer.has_keys;
               },
               "Record the payment before you charge it, and on a redelivery look it up at the provider "
               "first. This provider does not support idempotency keys."},
    AdviceRule{[](const Symptoms& seen) {
                 return seen.has(Harm::duplicate_effect) || seen.any_failure([](const TrialRow& row) {
                   return row.outcome == Outcome::twice && row.harms.contains(Harm::wrong_state);
                 });
               },
               "Insert the payment ID into a column with a unique constraint, in the same transaction as the "
               "effect."},
    AdviceRule{[](const Symptoms& seen) { return seen.any_failure(is_lost_at_database_error); },
               "Treat only a unique violation (23505) as a duplicate. After any other database error, roll "
               "back and let the payment be redelivered."},
    AdviceRule{[](const Symptoms& seen) { return seen.any_failure(is_lost_with_first_copy); },
               "Do not accept a duplicate while the first copy is still in progress. Make it wait for the "
               "first copy, or have it redelivered."},
    AdviceRule{[](const Symptoms& seen) { return seen.answer.shares_transactions; },
               "Give each handler its own connection from BEGIN to COMMIT. A BEGIN arrived on a connection "
               "with an open transaction, so one handler can commit or roll back another's work."},
    AdviceRule{
        [](const Symptoms& seen) { return seen.is_only_concurrent() && seen.answer.crowd->was_overtaken; },
        "Give each payment its own database connection, and acknowledge each one separately. Concurrent "
        "payments appear to share a transaction or an acknowledgment."},
    AdviceRule{[](const Symptoms& seen) { return seen.first_has(FaultAction::kill_child); },
               "Requeue the message when the child process that handles it dies. In Celery, set "
               "task_reject_on_worker_lost."},
    AdviceRule{
        [](const Symptoms& seen) { return seen.first_has(FaultAction::outage); },
        "Do not drop a payment when its retries run out. The outage lasts up to 5 s, so if you shortened "
        "the retry delay for the trial, allow more attempts too."},
    AdviceRule{[](const Symptoms& seen) { return seen.first_has(FaultAction::busy); },
               "After a 409 from the provider, retry later with the same key. A 409 means neither that the "
               "charge succeeded nor that it failed."},
    AdviceRule{
        [](const Symptoms& seen) { return seen.first_ends_with(FaultAction::fail, MomentKind::charged); },
        "Treat a 5xx from the provider like a timeout: the card may have been charged anyway."},
    AdviceRule{[](const Symptoms& seen) { return seen.first_has(FaultAction::replica); },
               "Do not rely on an in-memory lock or a single thread, because neither stops a second process. "
               "If you never run two processes, even during a deployment, add --replicas 1."},
    AdviceRule{[](const Symptoms& seen) { return seen.has(Harm::reversed_charge); },
               "Do not refund or cancel a charge while its payment can still be redelivered. The retry gets "
               "the original response for its key, so the payment looks paid."},
    AdviceRule{[](const Symptoms& seen) { return seen.has(Harm::missing_message); },
               "Write the message to an outbox table in the same transaction as the effect, and publish it "
               "from there. Alternatively, publish it again on every redelivery."},
    AdviceRule{[](const Symptoms& seen) { return seen.loses_work() && seen.answer.auto_ack; },
               "Turn off automatic acknowledgments (auto-ack)."},
    AdviceRule{[](const Symptoms& seen) { return seen.loses_work(); }, ""},
    AdviceRule{
        [](const Symptoms& seen) { return seen.any_failure(is_left_hanging); },
        "Find out why your consumer stopped making progress after the fault. Look for an open transaction, a "
        "lock or lease that never expires, or a lost connection that it does not reopen."},
    AdviceRule{[](const Symptoms& seen) { return seen.doubts(Doubt::put_off); },
               "If a lease blocks the payment, shorten the lease to less than 30 s for the trial. If there "
               "is no lease, treat this as a failure: your consumer will never accept the payment. Respond "
               "to a duplicate with 2xx."},
    AdviceRule{
        [](const Symptoms& seen) { return seen.doubts(Doubt::still_waits) && seen.uses_enqueue(); },
        "Shorten the queue's retry delay and locks for the trial, or outlast them, such as with --wait 3min. "
        "For BullMQ and pg-boss, leave out --unfinished, so that Ackboard ends the locks itself."},
    AdviceRule{[](const Symptoms& seen) { return seen.doubts(Doubt::still_waits) && !seen.uses_enqueue(); },
               "Shorten the retry delay to less than 30 s for the trial."},
    AdviceRule{[](const Symptoms& seen) { return seen.doubts(Doubt::other_call); },
               "Check whether that request moves money. Your consumer sends it only after a fault, so "
               "Ackboard has nothing to compare it with."},
};

std::string advice_on_unseen_effects(const TrialAnswer& answer) {
  if (!answer.unchanged_states.empty()) {
    return "Send an event that your consumer acts on with --event, or let --setup start from another value. "
           "Otherwise a payment that is ignored looks like one that is processed.";
  }
  const std::string servers =
      answer.other_servers.empty()
          ? ""
          : " Your consumer connected to " + listed(answer.other_servers) + " without a proxy.";
  return "Let Ackboard see the write, so that it can inject faults around it: add --database for PostgreSQL, "
         "--smtp for mail, or --proxy NAME=HOST:PORT for any other server." +
         servers +
         " Ackboard sees SQLite only on Linux 5.8 or later and without sudo, and never a plain file.";
}

}  // namespace

std::vector<std::string> advice_for(const TrialAnswer& answer) {
  const Symptoms symptoms(answer);
  std::vector<std::string> advice;
  for (const AdviceRule& rule : kAdviceRules) {
    if (rule.applies(symptoms))
      advice.emplace_back(rule.text.empty() ? answer.source->advice_on_loss : rule.text);
  }
  if (!answer.unseen_effects.empty() && first_failure(answer) == nullptr)
    advice.push_back(advice_on_unseen_effects(answer));
  return advice;
}

}  // namespace ackboard::trial
