// The causes of a failure in which one message spoils the work of another.
#include "try/diagnosis/symptom.hpp"

namespace ackboard::trial {
namespace {

MaybeDiagnosis diagnosis_of_race(const Symptom& seen) {
  // Indexed by TrialAnswer::Store.
  constexpr std::array kAtomicUpdate{
      "Change a shared value in one statement (SET balance = balance + ?), or lock it before you read it: "
      "SELECT ... FOR UPDATE, or BEGIN IMMEDIATE in SQLite.",
      "Change a shared value with one command, such as INCRBY, or in a Lua script.",
      "Change a shared value with one operator, such as $inc, and do not save a document that you read "
      "earlier.",
      "Change a shared value with an update expression such as ADD, or with a condition on its version."};
  if (seen.shows(Clue::own_error)) return std::nullopt;  // such as a deadlock that the handler ignores
  const bool is_shared_value =
      seen.shows(Clue::changed_place) ? seen.shows(Clue::shared_value) : seen.row.broken_jobs.empty();
  if (seen.shows(Clue::shared_value) &&
      role_of_column({}, seen.text_of(Clue::changed_place)) == ColumnRole::identifier)
    return std::nullopt;
  if (seen.is_in_store() && is_shared_value && !seen.is_duplicate()) {
    if (seen.shows(Clue::atomic_update)) return std::nullopt;
    return Diagnosis{"lost_update", shown::kReads | shown::kWrites,
                     "Two payments overwrite each other's changes.",
                     kAtomicUpdate.at(static_cast<std::size_t>(seen.answer.store))};
  }
  // A pause can also outlast a lease, and the payment then comes again. Or it holds up work that nothing
  // resumes.
  if (seen.row.broken_jobs.empty() || seen.is_duplicate() || seen.works_after_acknowledgment())
    return std::nullopt;
  return Diagnosis{
      "shared_state", shown::kDeliveries | shown::kWrites | shown::kCalls,
      "A payment's result depends on another payment that runs at the same time.",
      "Look for a variable or a record that both share. If they share a lock, wait for it or have "
      "the payment redelivered."};
}

MaybeDiagnosis diagnosis_of_order(const Symptom& seen) {
  if (seen.has(FaultAction::early_event) && !(seen.shows(Clue::kept_record) && seen.shows(Clue::skipped)))
    return std::nullopt;
  if (seen.has(FaultAction::early_event)) return diagnosis_of_ignored_event();
  if (!seen.is_in_store() || seen.shows(Clue::own_error)) return std::nullopt;
  if (seen.has_two_copies() && seen.is_spared_by(FaultAction::late_event))
    return Diagnosis{"state_check_race", shown::kDeliveries | shown::kReads | shown::kWrites,
                     "Another event for the payment comes between the check of its state and the write.",
                     "Lock the row when you read it (SELECT ... FOR UPDATE), or put the check into the "
                     "write, as in UPDATE ... WHERE."};
  return Diagnosis{"older_event_wins", shown::kDeliveries | shown::kWrites,
                   "An older event is applied after a newer one.",
                   "Do not assume that events arrive in order. Check each event's type, and let the status "
                   "only move forward, or fetch the current object from the provider."};
}

}  // namespace

Diagnosis diagnosis_of_ignored_event() {
  return {"newer_event_ignored", shown::kDeliveries | shown::kWrites,
          "An event is ignored after one of another type for the same payment.",
          "Deduplicate by the payment's ID together with the event type, or record a payment as done only "
          "together with its effect."};
}

Diagnosis diagnosis_of_racing_events() {
  return {"events_race", shown::kDeliveries | shown::kReads | shown::kWrites,
          "Two events for one payment both pass the check before either has written.",
          "Make the check and the write one step, for the payment and on every path: lock the payment's row "
          "when you read it, update it with a condition and count the changed rows, or insert an ID that all "
          "its events share under a unique constraint."};
}

Diagnosis diagnosis_of_same_second() {
  return {"same_second", shown::kDeliveries | shown::kWrites,
          "The result is wrong when two events have the same time.",
          "Stripe's created and Shopify's updated_at have whole seconds, so they cannot order or identify "
          "events. Fetch the current object while you hold a lock on its row, or let the status only move "
          "forward."};
}

MaybeDiagnosis diagnosis_of_sequence(const Symptom& seen) {
  if (seen.has(FaultAction::sequence_only))
    return Diagnosis{
        "optional_message", shown::kDeliveries | shown::kWrites,
        "The result needs a message that may never come.",
        "Do all the work in the messages that always come. Let an optional one only do it sooner."};
  const bool fails_in_order =
      seen.has(FaultAction::sequence) || std::ranges::any_of(seen.answer.rows, [](const TrialRow& each) {
        return each.faults.front().action == FaultAction::sequence && is_break(each.outcome);
      });
  if (seen.row.harms.contains(Harm::no_recovery) || seen.harm == Harm::never_accepted) return std::nullopt;
  if (fails_in_order)
    return Diagnosis{
        "refunds_do_not_add_up", shown::kDeliveries | shown::kWrites,
        "Two partial refunds do not add up to one refund of their sum.",
        "Stripe sends charge.refunded for each refund, and amount_refunded is the total so far. Book "
        "what that total exceeds the stored one by, or deduplicate by the ID of each refund."};
  if (seen.has_two_copies()) return diagnosis_of_racing_events();
  if (seen.has(FaultAction::sequence_repeat) && seen.is_duplicate()) return diagnosis_of_duplicate(seen);
  return Diagnosis{
      "order_matters", shown::kDeliveries | shown::kWrites,
      "The result depends on the order of the messages.",
      "Do not let an older message overwrite a newer one: compare their versions, let the status only "
      "move forward, or fetch the current object. Store or reject a message that comes too early, and do "
      "not drop it."};
}

MaybeDiagnosis diagnosis_of_conflict(const Symptom& seen) {
  if (seen.has_older_event()) return diagnosis_of_order(seen);
  if (seen.has_two_payments()) return diagnosis_of_race(seen);
  if (seen.is_duplicate() || seen.harm == Harm::wrong_charge) return std::nullopt;
  if (seen.has(FaultAction::related_batch) && seen.is_in_store() &&
      (seen.shows(Clue::shared_value) || seen.row.broken_jobs.empty()))
    return Diagnosis{"batch_overwrites", shown::kDeliveries | shown::kWrites,
                     "Of one customer's two payments in a batch, only one counts.",
                     "Add up a customer's changes within a batch, or apply each message separately."};
  if (!seen.shows(Clue::skipped) && !seen.shows(Clue::shared_key)) return std::nullopt;
  if (seen.has(FaultAction::unreadable))
    return Diagnosis{
        "unreadable_drops_batch", shown::kDeliveries,
        "The messages beside an unreadable one are acknowledged without being processed.",
        "Process each other message of the batch, or have it redelivered. Give up only the unreadable one."};
  if (seen.has(FaultAction::batch))
    return Diagnosis{"duplicate_stops_batch", shown::kDeliveries,
                     "In a batch with a duplicate, a new message is acknowledged without being processed.",
                     "Deduplicate each message of a batch separately, and acknowledge only those that were "
                     "processed or are duplicates."};
  // Both payments have the same amount, so an overwritten value looks like a skipped change.
  if (seen.has(FaultAction::related) && seen.shows(Clue::shared_value) && !seen.shows(Clue::shared_key) &&
      !seen.row.harms.contains(Harm::missing_charge))
    return std::nullopt;
  if (seen.has(FaultAction::related))
    return Diagnosis{"keyed_by_customer", shown::kDeliveries | shown::kWrites | shown::kCalls,
                     "A customer's second payment is taken for a duplicate.",
                     "Derive keys from the ID of the payment or invoice, not from the customer, subscription "
                     "or amount. If a customer can pay only once, add --skip related."};
  return std::nullopt;
}

}  // namespace ackboard::trial
