// The causes of an effect that happened more than once.
#include "try/diagnosis/symptom.hpp"

namespace ackboard::trial {
namespace {

Diagnosis keyed_by_event() {
  return {
      "keyed_by_event", shown::kDeliveries | shown::kWrites | shown::kCalls | shown::kSends,
      "The deduplication key is the event's ID.",
      "Deduplicate by the payment's ID and the name of the effect, not by the event's ID or type. A provider "
      "can send two events for one payment, also of two types."};
}

Diagnosis diagnosis_of_changed_key(const Symptom& seen) {
  const std::string cause = "The idempotency key changed between two requests for one payment.";
  if (seen.shows(Clue::foreign_key))
    return {"foreign_key", shown::kCalls,
            "One payment repeats the charge of another, under another idempotency key.",
            "Charge only the payment that the message names, and build its key from nothing but its own ID."};
  if (seen.has_second_event() && seen.text_of(Clue::changed_key) == "event")
    return {"key_of_event", shown::kDeliveries | shown::kCalls, cause + " " + keyed_by_event().cause,
            keyed_by_event().fix};
  if (seen.makes(Move::shift_clock) && seen.text_of(Clue::changed_key) == "date")
    return {"dated_key", shown::kDeliveries | shown::kCalls, cause + " It contains the date.",
            "Keep the current date out of keys and requests."};
  if (seen.shows(Clue::lost_response))
    return {"key_changed_after_error", shown::kCalls, cause,
            "Keep the key after a 5xx from the provider, as after a timeout: " +
                std::string(seen.answer.source->calls_api ? "the request may have been executed"
                                                          : "the card may have been charged") +
                " anyway."};
  return {"key_changed", shown::kDeliveries | shown::kCalls, cause,
          "Send the same key every time. Build it only from values that every message and every attempt for "
          "the payment share."};
}

Diagnosis unlocked_send(const std::string& what) {
  return {
      "unlocked_send", shown::kDeliveries | shown::kWrites | shown::kCalls | shown::kSends,
      "Two copies of the payment both send " + what + ", because neither has recorded it yet.",
      "Take a lock on the payment before you look for the record, and keep it until the record is written."};
}

// `operation` starts with a host of --mock.
Diagnosis diagnosis_of_duplicate_call(const Symptom& seen, const std::string& operation) {
  const std::string cause = "The request to " + operation + " is sent again.";
  if (seen.answer.mail_like_operations.contains(operation) && !seen.has_second_event()) {
    if (seen.has_two_copies() && (seen.answer.is_one_fault || seen.recognizes_redelivery()))
      return unlocked_send("the request to " + operation);
    return {"unrecorded_call", shown::kDeliveries | shown::kWrites | shown::kCalls, cause,
            "Record that the request was sent before any other call or mail, and do not send it again on a "
            "redelivery."};
  }
  if (seen.answer.repeatable_operations.contains(operation))
    return seen.has_second_event() && seen.recognizes_redelivery()
               ? keyed_by_event()
               : Diagnosis{"call_after_finish", shown::kDeliveries | shown::kCalls,
                           "A redelivery repeats the request to " + operation +
                               ", although the payment was finished.",
                           "Record that the request was sent, and do not send it again on a redelivery."};
  if (seen.shows(Clue::changed_key) && !seen.shows(Clue::foreign_key)) return diagnosis_of_changed_key(seen);
  return {"repeated_call", shown::kDeliveries | shown::kCalls, cause,
          "If that API documents an idempotency key, derive it from the payment ID; no other header helps. "
          "Otherwise look for "
          "the result of an earlier request first, under a lock. If a repeat after a crash is acceptable, "
          "record each request that was sent, and allow only that repeat: --mock '" +
              operation.substr(0, operation.find('/')) + R"(={"effect": "once unless interrupted"}'.)"};
}

MaybeDiagnosis diagnosis_of_duplicate_request(const Symptom& seen) {
  if (is_api_operation(seen.text_of(Clue::other_api)))
    return diagnosis_of_duplicate_call(seen, seen.text_of(Clue::other_api));
  const std::string cause = "The provider cannot recognize a repeated request.";
  if (!seen.answer.has_keys || seen.shows(Clue::same_key))
    return Diagnosis{
        "provider_without_keys", shown::kDeliveries | shown::kCalls, cause,
        "Record the payment before you charge it, and on a redelivery look it up at the provider first. "
        "This provider does not support idempotency keys."};
  if (seen.shows(Clue::changed_key)) return diagnosis_of_changed_key(seen);
  if (seen.shows(Clue::other_api))
    return Diagnosis{
        "repeated_other_request", shown::kDeliveries | shown::kCalls,
        "The request to " + seen.text_of(Clue::other_api) + " is sent again.",
        "Look for the result of an earlier request first, unless that API can deduplicate. If a repeat "
        "is harmless, add --compare \"not " +
            seen.text_of(Clue::other_api) + "\"."};
  if (!seen.shows(Clue::no_key)) return std::nullopt;
  return Diagnosis{
      "no_idempotency_key", shown::kDeliveries | shown::kCalls, cause,
      "Send an Idempotency-Key derived from the payment ID with every charge. A record in your own "
      "database cannot prevent a second charge at the provider."};
}

// The consumer recognizes a plain redelivery, but not this copy.
MaybeDiagnosis diagnosis_of_unrecognized_copy(const Symptom& seen) {
  if (seen.has(FaultAction::second_event_race) && seen.passes_with(FaultAction::second_event) &&
      !seen.shows(Clue::unique_record))
    return Diagnosis{
        "events_race", shown::kDeliveries | shown::kReads | shown::kWrites,
        "Two events for one payment both pass the check before either has written.",
        "Make the check and the write one step, for the payment and not for the event: lock the payment's "
        "row when you read it, or update it with a condition and count the changed rows."};
  if (seen.has(FaultAction::batch_twin) && seen.passes_with(FaultAction::batch))
    return Diagnosis{"batch_twins", shown::kDeliveries | shown::kWrites,
                     "Two messages for one payment in one batch both pass the check.",
                     "Remove the duplicates within a batch before you process it, or check and write each "
                     "message in one step."};
  if (seen.shows(Clue::guarded_write))
    return Diagnosis{"unguarded_change", shown::kDeliveries | shown::kWrites,
                     "The check that protects " + seen.text_of(Clue::guarded_write) + " does not cover " +
                         seen.effect() + ".",
                     seen.shows(Clue::other_store) ? "That change is in another store. Give it a "
                                                     "deduplication record there, and write both in one step."
                                                   : "Make both changes in one step, after the same check."};
  if (seen.has_second_event() && !seen.shows(Clue::unique_record) &&
      (seen.shows(Clue::event_record) || seen.recognizes_redelivery()))
    return keyed_by_event();
  if (seen.makes(Move::shift_clock) &&
      (seen.passes_with(FaultAction::kill) || seen.answer.passes_on_same_day ||
       (seen.recognizes_redelivery() && !seen.repeats_after_redelivery())))
    return Diagnosis{"record_expires", shown::kDeliveries | shown::kWrites,
                     "A deduplication record expires within a day, or its key contains the date.",
                     "Keep each record for as long as a redelivery can come. " +
                         std::string(seen.answer.source->retry_window)};
  if (seen.has_older_event() && !seen.was_interrupted())
    return Diagnosis{"older_event_repeats", shown::kDeliveries | shown::kWrites,
                     "An older event for the payment repeats " + seen.effect() + ".",
                     "Check each event's type, and apply the effect for only one of them."};
  if (seen.row.faults.size() == 1 && seen.has(FaultAction::republish) && seen.recognizes_redelivery())
    return Diagnosis{"second_message", shown::kDeliveries | shown::kWrites,
                     "A second message for the payment is not recognized.",
                     "Deduplicate every message by its payment, not by its own ID or its redelivery flag. A "
                     "publisher that misses its confirm sends the message again."};
  return std::nullopt;
}

MaybeDiagnosis diagnosis_of_duplicate_mail(const Symptom& seen) {
  constexpr EventKinds kSteps = shown::kDeliveries | shown::kWrites | shown::kSends;
  // A redelivery that is not recognized, or a record by event, is the simpler cause.
  if (seen.has_two_copies() && (seen.answer.is_one_fault || seen.recognizes_redelivery()) &&
      (!seen.has_second_event() || seen.passes_with(FaultAction::second_event)))
    return unlocked_send("the mail");
  if (seen.row.faults.size() == 1 && (seen.has(FaultAction::race) || seen.has(FaultAction::cross_race)))
    return Diagnosis{"unlocked_send", kSteps,
                     "The work for another payment also sends this mail, which is not yet marked as sent.",
                     "Lock each waiting mail before you send it (SELECT ... FOR UPDATE SKIP LOCKED), or let "
                     "only one sender run at a time."};
  if (seen.has_second_event() && (seen.shows(Clue::event_record) || seen.recognizes_redelivery()))
    return keyed_by_event();
  if (seen.shows(Clue::mail_in_transaction) && seen.was_interrupted())
    return Diagnosis{
        "mail_in_transaction", kSteps,
        "The mail is sent inside a transaction, whose rollback undoes any record of it.",
        "Write the mail to an outbox in that transaction, and send it after the commit. Or commit "
        "its record before any other call or mail."};
  if (!seen.shows(Clue::second_copy)) return std::nullopt;
  const std::string cause =
      std::string(seen.has_second_event() ? "A second event" : "A redelivery") + " sends the mail again";
  if (seen.shows(Clue::commit_after_mail))
    return Diagnosis{
        "mail_record_ignored", kSteps, cause + ", although a commit followed the first one.",
        "Let that commit record the mail by the payment's ID, and look for the record before you "
        "send."};
  return Diagnosis{
      "unrecorded_mail", kSteps, cause + ".",
      "Record that the mail was sent before any other call or mail, and do not send it again on a "
      "redelivery."};
}

}  // namespace

std::string atomic_record_fix(const Symptom& seen) {
  // Indexed by TrialAnswer::Store.
  constexpr std::array kAtomicRecord{
      "Insert the payment ID into a column with a unique constraint, in the same transaction as the effect.",
      "Set the payment's key with NX and apply the effect in one Lua script, so that Redis does both or "
      "neither.",
      "Insert the payment ID under a unique index in the same transaction as the effect, or use one update "
      "that filters on the ID and stores it.",
      "Put the payment ID with attribute_not_exists and apply the effect in one TransactWriteItems call."};
  const std::string record = seen.text_of(Clue::unique_record, seen.text_of(Clue::kept_record));
  if (seen.text_of(Clue::atomic_update) == "script")
    return "In the script that applies the effect, test the payment's key first, and set it nowhere else.";
  if (record.empty() && seen.shows(Clue::intent_row) && seen.answer.store == TrialAnswer::Store::sql)
    return "Keep the row in " + seen.text_of(Clue::intent_row) +
           (seen.answer.source->calls_api ? " before the API call" : " before the charge") +
           ". Afterwards, mark it as done with a conditional update, and make " + seen.effect() +
           " in the same transaction only if that update changed a row.";
  if (record.empty() || seen.answer.store != TrialAnswer::Store::sql)
    return kAtomicRecord.at(static_cast<std::size_t>(seen.answer.store));
  if (seen.shows(Clue::other_store))
    return "Keep the deduplication record in the same store as the effect, and write both in one step.";
  if (!seen.is_duplicate())
    return "Commit the row in " + record + " and " + seen.effect() + " in one transaction.";
  return "Make " + seen.effect() + " only if the insert into " + record + " added a row" +
         (seen.shows(Clue::one_commit) ? "." : ", and commit both together.");
}

Diagnosis diagnosis_of_siblings(const Symptom& seen) {
  if (seen.row.outcome == Outcome::lost)
    return {"other_event_skips", shown::kDeliveries | shown::kWrites,
            "An event of another type makes your consumer skip the purchase.",
            "Record a purchase as done only together with its effect, or deduplicate by its ID together with "
            "the event type. If the other type rightly does the work in another place, add --skip \"second "
            "event type first,second event type race\"."};
  if (seen.has_two_copies() && seen.passes_with(FaultAction::sibling_events) &&
      seen.passes_with(FaultAction::siblings_first))
    return {"event_types_race", shown::kDeliveries | shown::kReads | shown::kWrites,
            "Two types of event for one purchase both pass the check before either has written.",
            "Insert an ID that all of them share, such as the payment intent, under a unique constraint and "
            "together with the effect."};
  return {"event_types_repeat", shown::kDeliveries | shown::kWrites | shown::kCalls,
          "Two types of event for one purchase have the same effect.",
          "Apply the effect for only one type, or deduplicate by an ID that all of them share, "
          "such as the payment intent or the invoice. If a table only stores a copy of each object, "
          "accept that with --review. If only one object has your metadata, remove it from the other, as in "
          R"(--objects '{"payment_intent": {"metadata": null}}'. )"
          "If your endpoint never receives both types, add --skip \"second event type\"."};
}

MaybeDiagnosis diagnosis_of_duplicate(const Symptom& seen) {
  if (seen.has(FaultAction::expired_key) && !seen.repeats_after_redelivery())
    return Diagnosis{"record_expires", shown::kDeliveries | shown::kWrites,
                     "The deduplication key in Redis expires while a redelivery can still come.",
                     "Keep each record for as long as a redelivery can come. " +
                         std::string(seen.answer.source->retry_window)};
  if (seen.harm == Harm::duplicate_charge) return diagnosis_of_duplicate_request(seen);
  if (seen.has(FaultAction::overlap) && seen.row.faults.size() == 1 && seen.is_in_store())
    return Diagnosis{"unchecked_claim", shown::kReads | shown::kWrites,
                     "Two workers both take the job, because its claim does not check that it is still free.",
                     "Claim the job with one conditional write, and go on only if that changed it. In SQL, "
                     "use UPDATE ... WHERE, or SELECT ... FOR UPDATE SKIP LOCKED in the same transaction."};
  if (seen.was_interrupted() && !seen.shows(Clue::second_copy)) {
    if (seen.harm == Harm::duplicate_mail || seen.makes(Move::kill)) return std::nullopt;
    return Diagnosis{"repeat_in_delivery", shown::kDeliveries | shown::kWrites,
                     "Your consumer repeats " + seen.effect() + " within one delivery.",
                     atomic_record_fix(seen)};
  }
  if (seen.harm == Harm::duplicate_mail) return diagnosis_of_duplicate_mail(seen);
  if (seen.shows(Clue::unchecked_update))
    return Diagnosis{"unchecked_update", shown::kDeliveries | shown::kWrites,
                     "Both copies make " + seen.effect() +
                         ", although the conditional update before it can succeed for only one.",
                     "Check how many rows that update has changed, and go on only if it changed one."};
  if (MaybeDiagnosis known = diagnosis_of_unrecognized_copy(seen)) return known;
  if (seen.has(FaultAction::replica) && seen.passes_with(FaultAction::twin))
    return Diagnosis{"lock_in_process", shown::kDeliveries | shown::kWrites,
                     "The lock works only within one process.",
                     "Do not rely on an in-memory lock or a single thread. " + atomic_record_fix(seen) +
                         " If you never run two processes, even during a deployment, add --replicas 1."};
  if (!seen.was_interrupted() &&
      (seen.makes(Move::overtake) || seen.has(FaultAction::related) || seen.has(FaultAction::related_batch)))
    return diagnosis_of_conflict(seen);
  if (seen.shows(Clue::one_commit) && !seen.shows(Clue::other_store) && seen.row.faults.size() == 1 &&
      seen.was_interrupted() && seen.ends_at(MomentKind::committing) && seen.recognizes_redelivery())
    return Diagnosis{"no_rollback", shown::kDeliveries | shown::kWrites,
                     "The rollback did not undo " + seen.effect() + ".",
                     "Check that the table supports transactions. In MySQL, a MyISAM table does not."};
  if (seen.shows(Clue::split_commits) && seen.was_interrupted() && !seen.has_two_copies() &&
      !seen.repeats_after_redelivery() && !seen.ends_at(MomentKind::acknowledged))
    return Diagnosis{"split_commits", shown::kDeliveries | shown::kWrites,
                     "The record in " + seen.text_of(Clue::unique_record) + " and " + seen.effect() +
                         " are not committed together.",
                     atomic_record_fix(seen)};
  if (seen.shows(Clue::unique_record))
    return Diagnosis{"record_ignored", shown::kDeliveries | shown::kWrites,
                     "The record in " + seen.text_of(Clue::unique_record) + " does not stop a repeat of " +
                         seen.effect() + ".",
                     atomic_record_fix(seen)};
  if (seen.shows(Clue::intent_row))
    return Diagnosis{"only_intent", shown::kDeliveries | shown::kWrites | shown::kCalls,
                     "The row in " + seen.text_of(Clue::intent_row) +
                         " shows only that the payment has begun, and nothing stops a repeat of " +
                         seen.effect() + ".",
                     atomic_record_fix(seen)};
  if (!seen.shows(Clue::second_copy)) return std::nullopt;
  if (!seen.answer.queue_library.empty() &&
      source_has(*seen.answer.source, SourceProperty::responds_to_sender))
    return Diagnosis{"no_deduplication", shown::kDeliveries | shown::kWrites,
                     "No atomic check stops a second copy of the payment.",
                     "Deduplicate in the task too, because " + seen.answer.queue_library +
                         " can run it twice. " + atomic_record_fix(seen)};
  return Diagnosis{"no_deduplication", shown::kDeliveries | shown::kWrites,
                   "No atomic check stops a second copy of the payment.", atomic_record_fix(seen)};
}

}  // namespace ackboard::trial
