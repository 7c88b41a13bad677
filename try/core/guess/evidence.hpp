// The evidence for a failure: the facts that differ, the requests behind them, and the patterns in both from
// which try/causes.cpp names a cause.
#pragma once

#include "try/core/compare/damage.hpp"

namespace ackboard::trial {

// The comment of a clue names its text, if it has one.
enum class Clue : std::uint8_t {
  changed_place,  // the first table or column that differs
  changed_key,  // two executions of one operation had different idempotency keys; "event", "date" or nothing
  foreign_key,  // one of those keys names another payment
  same_key,     // they had the same key, which the provider does not use
  other_api,    // the repeated operation is no payment; the operation
  unique_record,        // the payment has one row under a unique key; its table
  event_record,         // that table has a row for each event
  guarded_write,        // another business change was not repeated; its table
  outside_transaction,  // the differing place was written outside the payment's transaction
  atomic_update,        // it was changed in one statement or script, or under a lock; "script" or nothing
  kept_record,          // a row says that the payment is done, although it is not; its table, if certain
  pending_row,          // the payment's work is still in an outbox or inbox; the table
  write_after_error,    // the delivery that got the error went on to write
  lasting_lock,         // a key without expiry remains, which no fault-free run leaves; its form
  refused_lock,         // the last delivery ended at its attempt to take a lock
  rejected_redelivery,  // the consumer rejected it without requeue
  shared_value,         // the differing place belongs to several payments
  skipped,              // the payment was acknowledged, and lacks an effect altogether
  shared_key,           // two payments had one idempotency key
  one_commit,           // without faults, a payment has only one
  other_store,          // the payment's record is not in the store of the differing place
  no_trace,             // the redelivery sent no request, and no store has a row of the payment
  others_go_on,  // the stuck payment's redeliveries still reach the store, or a later payment succeeded
  fault_in_last_delivery,  // no delivery followed the one that the last fault hit
  intent_row,     // a row commits before the charge, and lets a second copy go on to the provider; its table
  copy_accepted,  // a second message for the payment was acknowledged while the first was paused
  last_error,     // the provider's last response was an error; its status
  retried_error,  // that error was not the first one; "delivery" if all came in one delivery
  lost_response,  // the provider executed a request whose response was a 5xx
  other_message,  // a message was published, or put into an outbox, with another price
  one_attempt,    // the wrong request was sent once, in the first delivery
  failed_job,     // a queue library has given the payment's job up; its table
  no_key,         // the repeated request had no idempotency key
  second_copy,    // the payment was delivered more than once
  copy_sends,     // the second copy sent a mail or a request while the first one was paused
  rejected,       // the consumer rejected a delivery of the payment, or let it come again and again
  own_error,      // a request failed although no fault made it fail
  fault_after_ack,       // the last fault hit a payment that had been acknowledged
  no_start,              // the consumer kept exiting or was never ready after the fault; which of the two
  resent_key,            // the payment sent one idempotency key more than once
  effect_before_charge,  // what a declined payment has left was done before its charge
  unlike_success,        // what it has left is not what a paid one leaves
  taken_job,             // its queue still shows the payment's job as taken by a worker; the place
  unstored_job,          // the fault hit a job that had been popped, and was in no store
  early_job,             // the job was added inside a transaction, and the fault delayed the commit
  exhausted_retries,     // the consumer gave up during a long outage; how often and how long it had tried
  stopped_loop,          // the process lived on, and took no step for a later payment
  row_without_task,      // the payment's row waits, and its queue library has no task; the table
  accepted,              // the consumer acknowledged the payment, or its queue finished it
  enqueued_twice,        // --enqueue ran twice, and nothing was interrupted; the table of its rows, if any
  mail_in_transaction,   // the repeated mail was first sent inside a transaction that did not commit
  commit_after_mail,     // a commit followed the repeated mail before any other mail or call
  split_commits,         // the payment's record and the differing place have separate commits
  unchecked_update,      // a conditional update precedes the repeated write in its transaction; the statement
  unadded_job,           // the commit came, and the addition of the job that follows it did not; that request
  unlisted_job,          // a pop took the job's ID, and only the job's own key remains; the form of that key
  undone_change,         // new rows with opposite amounts cancel the payment's change; their table
  deleted_queue,         // the broker deleted the queue with the message; "auto-delete" or "exclusive"
  final_status,          // the sender took a response as final, and received no success; the status
  effect_of_refused,     // what that payment has left: "charged", or "written to ledger"
  redelivered,           // the damaged payment came again, also if the fault hit another one
  may_refuse,            // --may-refuse is set
  recurring_work,        // without any fault, later runs repeat the work of a finished payment
};

// Whether the run failed only because --enqueue added a payment twice. A charge without a key repeats after a
// crash too, so that is the worker's own failure.
inline bool is_senders_duplicate(const TrialRow& row) {
  return row.clues.contains(Clue::enqueued_twice) && !row.clues.contains(Clue::no_key);
}

// Fills in the row's evidence and clues. The harms and the broken jobs must be known.
void add_evidence(const TrialOptions& options, const History& history, const Run& run,
                  const Differences& differences, TrialRow& row);

// Only the lines that show these differences.
std::vector<std::string> evidence_of(const TrialOptions& options, const History& history, const Run& run,
                                     const Differences& differences);

// Whether the request names the table, or a key of that form.
bool writes_to(const Request& request, const StorePlace& place);

}  // namespace ackboard::trial
