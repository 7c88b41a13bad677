// The cause of each failure, and its fix.
#include <algorithm>
#include <array>

#include "try/verdict.hpp"

namespace ackboard::trial {
namespace {

// One harm of one failed run.
struct Symptom {
  const TrialAnswer& answer;
  const TrialRow& row;
  Harm harm;

  [[nodiscard]] bool is_concurrent() const { return row.faults.empty(); }
  [[nodiscard]] bool has(FaultAction action) const {
    return std::ranges::count(row.faults, action, &TrialFault::action) > 0;
  }
  [[nodiscard]] bool has(bool (*is_kind)(FaultAction)) const {
    return std::ranges::any_of(row.faults, is_kind, &TrialFault::action);
  }
  [[nodiscard]] bool ends_at(MomentKind kind) const {
    return !row.faults.empty() && row.faults.back().moment.kind == kind;
  }
  [[nodiscard]] bool is_duplicate() const {
    return harm == Harm::duplicate_charge || harm == Harm::duplicate_effect || harm == Harm::duplicate_mail ||
           (harm == Harm::wrong_state && row.outcome == Outcome::twice);
  }
  [[nodiscard]] bool is_loss() const { return !is_duplicate() && harm != Harm::reversed_charge; }
  [[nodiscard]] bool is_in_store() const {
    return harm == Harm::duplicate_effect || harm == Harm::missing_effect || harm == Harm::wrong_state;
  }
  // Whether this action does no harm at the same point.
  [[nodiscard]] bool passes_with(FaultAction action) const {
    return std::ranges::any_of(answer.rows, [&](const TrialRow& other) {
      return other.faults.front() == TrialFault{action, row.faults.front().moment} &&
             other.outcome == Outcome::holds;
    });
  }
  // Whether the consumer still works after its acknowledgment, and has stored nothing before it.
  [[nodiscard]] bool acknowledges_early() const {
    const auto is_write = [](const Sight& sight) {
      constexpr std::array kWrites{MomentKind::charged, MomentKind::committed, MomentKind::written,
                                   MomentKind::called,  MomentKind::mailed,    MomentKind::published};
      return std::ranges::count(kWrites, sight.kind) > 0;
    };
    const auto acknowledgment = std::ranges::find(answer.sights, MomentKind::acknowledged, &Sight::kind);
    return std::any_of(acknowledgment, answer.sights.end(), is_write) &&
           (answer.uses_celery || std::none_of(answer.sights.begin(), acknowledgment, is_write));
  }
};

// Both are indexed by TrialAnswer::Store.
constexpr std::array kAtomicRecord{
    "Insert the payment ID into a column with a unique constraint, in the same transaction as the effect.",
    "Set the payment's key with NX and apply the effect in one Lua script, so that Redis does both or "
    "neither.",
    "Insert the payment ID under a unique index in the same transaction as the effect, or use one update "
    "that filters on the ID and stores it.",
    "Put the payment ID with attribute_not_exists and apply the effect in one TransactWriteItems call."};
constexpr std::array kAtomicUpdate{
    "Change a shared value in one statement (SET balance = balance + ?), or lock it before you read it: "
    "SELECT ... FOR UPDATE, or BEGIN IMMEDIATE in SQLite.",
    "Change a shared value with one command, such as INCRBY, or in a Lua script.",
    "Change a shared value with one operator, such as $inc, and do not save a document that you read "
    "earlier.",
    "Change a shared value with an update expression such as ADD, or with a condition on its version."};

struct Diagnosis {
  std::string cause, fix;
};

// These faults run only if the simple ones pass, so the fault alone tells the cause.
std::optional<Diagnosis> diagnosis_by_fault(const Symptom& seen) {
  if (seen.has(FaultAction::second_event))
    return Diagnosis{"The deduplication key is the event's ID.",
                     "Deduplicate by the payment's ID and the event type, not by the event ID. A provider "
                     "can send two events for one payment."};
  if (seen.has(FaultAction::late_event) || seen.has(FaultAction::replay))
    return Diagnosis{"An older event is applied after a newer one.",
                     "Do not assume that events arrive in order. Check each event's type, and ignore one "
                     "that is older than the stored state, or fetch the current object from the provider."};
  if (seen.has(FaultAction::republish) || (seen.has(FaultAction::batch) && seen.is_duplicate()))
    return Diagnosis{"A second message for the payment is not recognized.",
                     "Deduplicate every message, not only one that is marked as redelivered. A publisher "
                     "that misses its confirm sends the message again."};
  if (seen.has(FaultAction::batch))
    return Diagnosis{"One duplicate stops the new messages in its batch.",
                     "Deduplicate each message of a batch separately, and acknowledge only those that were "
                     "processed or are duplicates."};
  if (seen.has(FaultAction::related))
    return Diagnosis{"A customer's second payment is taken for a duplicate.",
                     "Derive keys from the ID of the payment or invoice, not from the customer, subscription "
                     "or amount. If a customer can pay only once, add --skip related."};
  if (seen.has(FaultAction::next_day) && seen.is_loss() && !seen.row.was_refused)
    return Diagnosis{"An unfinished payment is dropped because it is old.",
                     "Finish a payment however late its redelivery comes."};
  if (seen.has(FaultAction::next_day))
    return Diagnosis{"A key or request contains the date, or a deduplication record expires within a day.",
                     "Keep the current date out of keys and requests, and keep each record for as long as a "
                     "redelivery can come. " +
                         std::string(seen.answer.source->retry_window)};
  if (seen.has(FaultAction::batch_fail) && seen.is_loss())
    return Diagnosis{"A failed message is acknowledged with the rest of its batch.",
                     std::string(seen.answer.source->advice_on_loss)};
  if (seen.has(is_sigterm) && seen.is_loss())
    return Diagnosis{"The shutdown acknowledges or drops unfinished work.",
                     "On SIGTERM, stop taking messages and finish those in progress, or exit without "
                     "acknowledging them. Acknowledge only after success, never in a finally block."};
  if (seen.has(is_race) || (seen.is_concurrent() && seen.is_loss())) {
    if (seen.is_in_store() && seen.row.broken_jobs.empty())
      return Diagnosis{"Two payments overwrite each other's changes.",
                       kAtomicUpdate.at(static_cast<std::size_t>(seen.answer.store))};
    return Diagnosis{"Two payments share a variable, a lock or a record.",
                     "Keep a payment's data in local variables, and change a shared record atomically. If a "
                     "lock is taken, wait for it or have the "
                     "payment redelivered."};
  }
  if (seen.row.was_overtaken)
    return Diagnosis{"Concurrent payments share a transaction or an acknowledgment.",
                     "Acknowledge each payment separately, and let no two share a database connection."};
  if (seen.has(FaultAction::outage) && seen.is_loss())
    return Diagnosis{"The payment is dropped after its last retry.",
                     "Do not drop a payment when its retries run out. The outage lasts up to 5 s, so if you "
                     "shortened the retry delay for the trial, allow more attempts too."};
  if (seen.has(FaultAction::busy))
    return Diagnosis{"A 409 is taken for a final result.",
                     "After a 409 from the provider, retry later with the same key. A 409 means neither that "
                     "the charge succeeded nor that it failed."};
  if (seen.has(FaultAction::fail) && seen.ends_at(MomentKind::charged))
    return Diagnosis{"An error is taken as proof that nothing was charged.",
                     "Treat a 5xx from the provider like a timeout: the card may have been charged anyway."};
  return std::nullopt;
}

Diagnosis diagnosis_of_duplicate(const Symptom& seen) {
  if (seen.harm == Harm::duplicate_mail)
    return {"A redelivery sends the mail again.",
            "Record that the mail was sent, and do not send it again on a redelivery."};
  const std::string fix = seen.is_in_store() ? kAtomicRecord.at(static_cast<std::size_t>(seen.answer.store))
                          : seen.answer.has_keys
                              ? "Send an Idempotency-Key derived from the payment ID with every charge. A "
                                "record in your own database cannot prevent a second charge at the provider."
                              : "Record the payment before you charge it, and on a redelivery look it up at "
                                "the provider first. This provider does not support idempotency keys.";
  if (seen.has(FaultAction::replica) && seen.passes_with(FaultAction::twin))
    return {"The lock works only within one process.",
            "Do not rely on an in-memory lock or a single thread. " + fix +
                " If you never run two processes, even during a deployment, add --replicas 1."};
  return {seen.is_in_store() ? "No atomic check stops a second copy of the payment."
                             : "The provider cannot recognize a repeated request.",
          fix};
}

Diagnosis diagnosis_of_loss(const Symptom& seen) {
  const TrialAnswer& answer = seen.answer;
  const std::string of_source(answer.source->advice_on_loss);
  if (seen.row.harms.contains(Harm::no_recovery))
    return {"Your consumer does not recover from the fault.",
            "Find out why your consumer stopped making progress after the fault. Look for an open "
            "transaction, a lock or lease that never expires, or a lost connection that it does not reopen."};
  if (seen.harm == Harm::never_accepted)
    return {"The redelivery of a finished payment is rejected.",
            "Treat a duplicate as a success, so that it is not delivered again."};
  if (answer.auto_ack)
    return {"The broker deletes each message on delivery.",
            "Turn off automatic acknowledgments (auto-ack). " + of_source};
  const bool is_crash =
      seen.has(FaultAction::kill) || seen.has(FaultAction::slow_kill) || seen.has(FaultAction::kill_child);
  if (answer.uses_celery && !is_crash && (seen.has(is_error) || seen.has(FaultAction::cut)) &&
      !seen.ends_at(MomentKind::delivered))
    return {"Celery does not retry a task that raises an error.",
            "Set autoretry_for on the task, or call self.retry()."};
  if (seen.acknowledges_early())
    return {"The message is acknowledged before the work is done.",
            answer.uses_celery
                ? "In Celery, set acks_late and task_reject_on_worker_lost, and make the task idempotent."
                : of_source};
  if (seen.has(FaultAction::kill_child) && !std::ranges::any_of(answer.rows, [&](const TrialRow& row) {
        return row.faults.front() == TrialFault{FaultAction::kill, seen.row.faults.front().moment} &&
               is_break(row.outcome);
      }))
    return {"The message of a dead child process is acknowledged.",
            "Requeue the message when the child process that handles it dies. In Celery, set "
            "task_reject_on_worker_lost."};
  if (seen.ends_at(MomentKind::batch_entry))
    return {"A failed entry of a batch goes unnoticed.",
            "Check Failed in each response of SendMessageBatch, and send those entries again."};
  if (seen.row.faults.size() > 1 && makes_copy(seen.row.faults.front().action))
    return {"A duplicate is accepted while its first copy can still fail.",
            "Do not accept a duplicate while the first copy is still in progress. Make it wait for the first "
            "copy, or have it redelivered."};
  // A client may send its request again after a reset, and then find its own mark.
  const bool is_retried =
      seen.row.was_redelivered || (seen.has(FaultAction::cut) && seen.ends_at(MomentKind::called) &&
                                   !seen.passes_with(FaultAction::kill));
  if (!is_crash && !is_retried && !seen.has(makes_copy)) {
    const bool is_database = seen.ends_at(MomentKind::queried) || seen.ends_at(MomentKind::connecting) ||
                             seen.ends_at(MomentKind::committing);
    return {"An error does not lead to a redelivery.",
            is_database
                ? of_source + " Of all database errors, only a unique violation (23505) means a duplicate."
                : of_source};
  }
  if (seen.row.lacks_only_messages && seen.harm == Harm::missing_mail)
    return {"The payment is marked as done before its mail is sent.",
            "Write the mail to an outbox in the same transaction as the effect, and send it from there until "
            "the mail server accepts it."};
  if (seen.row.lacks_only_messages)
    return {"The payment is marked as done before its message is published.",
            "Write the message to an outbox in the same transaction as the effect, and publish it from "
            "there. Alternatively, publish it again on every redelivery."};
  if (!is_retried) return {"The message is acknowledged before the work is done.", of_source};
  if (seen.harm == Harm::missing_charge && answer.has_keys)
    return {"The redelivery is skipped, although the provider was not called.",
            "Mark a payment as done only after the provider has responded, and resume an unfinished one with "
            "the same idempotency key."};
  const bool is_sql_or_remote = answer.store == TrialAnswer::Store::sql || !seen.is_in_store();
  return {"The redelivery is skipped, although the work was not finished.",
          is_sql_or_remote ? of_source : kAtomicRecord.at(static_cast<std::size_t>(answer.store))};
}

Diagnosis diagnosis_of(const Symptom& seen) {
  const bool may_overlap = seen.is_concurrent() || seen.has(makes_copy) || seen.has(is_race) ||
                           seen.row.was_overtaken || seen.row.exhausts_pool;
  if (seen.is_in_store() &&
      (seen.answer.splits_transactions || (seen.answer.shares_transactions && may_overlap)))
    return {"BEGIN, the writes and COMMIT of a payment do not have one connection to themselves.",
            "Give each handler its own connection from BEGIN to COMMIT. A call such as pool.query() can use "
            "another connection each time."};
  if (std::optional<Diagnosis> known = diagnosis_by_fault(seen)) return *known;
  if (seen.row.was_refused)
    return {"The provider received one key for two different requests.",
            "Derive the idempotency key from the payment ID, never from a delivery tag or a counter, and "
            "send an identical request on every retry."};
  if (seen.harm == Harm::reversed_charge)
    return {"A charge is reversed although its payment is retried.",
            "Do not refund or cancel a charge while its payment can still be redelivered. The retry gets the "
            "original response for its key, so the payment looks paid."};
  return seen.is_duplicate() ? diagnosis_of_duplicate(seen) : diagnosis_of_loss(seen);
}

}  // namespace

Cause cause_of_failure(const TrialAnswer& answer, const TrialRow& row) {
  Cause cause{"", {}, {&row}};
  for (const Harm harm : row.harms) {
    const auto [text, fix] = diagnosis_of({answer, row, harm});
    if (cause.text.find(text) != std::string::npos) continue;
    cause.text += (cause.text.empty() ? "" : " ") + text;
    cause.fixes.push_back(fix);
  }
  return cause;
}

std::vector<Cause> causes_of(const TrialAnswer& answer) {
  std::vector<const TrialRow*> runs = runs_of(answer);
  std::stable_partition(runs.begin(), runs.end(),
                        [first = first_failure(answer)](const TrialRow* row) { return row == first; });
  std::vector<Cause> causes;
  for (const TrialRow* const row : runs) {
    if (!is_break(row->outcome)) continue;
    const Cause cause = cause_of_failure(answer, *row);
    const auto same = std::ranges::find_if(
        causes, [&](const Cause& each) { return each.text == cause.text && each.fixes == cause.fixes; });
    if (same == causes.end()) {
      causes.push_back(cause);
    } else {
      same->runs.push_back(row);
    }
  }
  return causes;
}

}  // namespace ackboard::trial
