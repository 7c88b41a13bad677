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

Diagnosis repeated_call(const std::string& operation, const std::string& fix) {
  return {"repeated_call", shown::kDeliveries | shown::kWrites | shown::kCalls,
          "The request to " + operation + " is sent again.", fix};
}

// Whether only the overlap of two copies can explain a repeat.
bool copies_overlap(const Symptom& seen) {
  return seen.has_two_copies() && !seen.was_interrupted() && !seen.repeats_after_redelivery();
}

Diagnosis unlocked_send(const std::string& what) {
  return {
      "unlocked_send", shown::kDeliveries | shown::kWrites | shown::kCalls | shown::kSends,
      "Two copies of the payment both send " + what + ", because neither has recorded it yet.",
      "Take a lock on the payment before you look for the record, and keep it until the record is written."};
}

// `operation` starts with a host of --mock.
Diagnosis diagnosis_of_duplicate_call(const Symptom& seen, const std::string& operation) {
  if (seen.answer.mail_like_operations.contains(operation) && !seen.has_second_event()) {
    if (copies_overlap(seen) && seen.shows(Clue::copy_sends))
      return unlocked_send("the request to " + operation);
    return repeated_call(operation,
                         "Record that the request was sent before any other call or mail, and do not send it "
                         "again on a redelivery.");
  }
  if (seen.answer.repeatable_operations.contains(operation)) {
    if (seen.has_second_event() && seen.recognizes_redelivery()) return keyed_by_event();
    return repeated_call(operation,
                         "Record that the request was sent, and do not send it again on a redelivery.");
  }
  if (seen.shows(Clue::changed_key) && !seen.shows(Clue::foreign_key)) return diagnosis_of_changed_key(seen);
  return repeated_call(
      operation,
      "If that API documents an idempotency key, derive it from the payment ID; no other header helps. "
      "Otherwise look for the result of an earlier request first, under a lock. If a repeat after a crash is "
      "acceptable, record each request that was sent, and allow only that repeat: --mock '" +
          operation.substr(0, operation.find('/')) + R"(={"effect": "once unless interrupted"}'.)");
}

MaybeDiagnosis diagnosis_of_duplicate_request(const Symptom& seen) {
  if (is_api_operation(seen.text_of(Clue::other_api)))
    return diagnosis_of_duplicate_call(seen, seen.text_of(Clue::other_api));
  const auto unrecognized = [](const char* fix) {
    return Diagnosis{"no_idempotency_key", shown::kDeliveries | shown::kCalls,
                     "The provider cannot recognize a repeated request.", fix};
  };
  if (!seen.answer.has_keys || seen.shows(Clue::same_key))
    return unrecognized(
        "Record the payment before you charge it, and on a redelivery look it up at the provider first. "
        "This provider does not support idempotency keys.");
  if (seen.shows(Clue::foreign_key)) return std::nullopt;
  if (seen.shows(Clue::changed_key)) return diagnosis_of_changed_key(seen);
  if (const std::string operation = seen.text_of(Clue::other_api); !operation.empty())
    return repeated_call(operation,
                         "Look for the result of an earlier request first, unless that API can deduplicate. "
                         "If a repeat is harmless, add --compare \"not " +
                             operation + "\".");
  if (!seen.shows(Clue::no_key)) return std::nullopt;
  return unrecognized(
      "Send an Idempotency-Key derived from the payment ID with every charge. A record in your own "
      "database cannot prevent a second charge at the provider.");
}

// The consumer recognizes a plain redelivery, but not this copy.
MaybeDiagnosis diagnosis_of_unrecognized_copy(const Symptom& seen) {
  if (seen.has(FaultAction::second_event_race) && seen.passes_with(FaultAction::second_event) &&
      !seen.shows(Clue::unique_record))
    return diagnosis_of_racing_events();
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
  return std::nullopt;
}

MaybeDiagnosis diagnosis_of_duplicate_mail(const Symptom& seen) {
  constexpr EventKinds kSteps = shown::kDeliveries | shown::kWrites | shown::kSends;
  // A redelivery that is not recognized, or a record by event, is the simpler cause.
  if (copies_overlap(seen) && seen.shows(Clue::copy_sends) &&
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
  return Diagnosis{
      "unrecorded_mail", kSteps,
      std::string(seen.has_second_event() ? "A second event" : "A redelivery") + " sends the mail again.",
      seen.shows(Clue::commit_after_mail)
          ? "Let the commit that follows the mail record it by the payment's ID, and look for the record "
            "before you send."
          : "Record that the mail was sent before any other call or mail, and do not send it again on a "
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
  if (seen.row.outcome == Outcome::lost) {
    Diagnosis ignored = diagnosis_of_ignored_event();
    ignored.fix +=
        " If the other type rightly does the work in another place, add --skip \"second event type "
        "first,second event type race\".";
    return ignored;
  }
  if (seen.has_two_copies() && seen.passes_with(FaultAction::sibling_events) &&
      seen.passes_with(FaultAction::siblings_first))
    return diagnosis_of_racing_events();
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
  // A step that names no payment yet is the one that takes the job.
  const bool races_for_job =
      seen.has(FaultAction::overlap) ||
      (copies_overlap(seen) && source_has(*seen.answer.source, SourceProperty::hides_deliveries) &&
       seen.ends_at(MomentKind::unnamed_query));
  if (races_for_job && seen.row.faults.size() == 1 && seen.is_in_store())
    return Diagnosis{"unchecked_claim", shown::kReads | shown::kWrites,
                     "Two workers both take the job, because its claim does not check that it is still free.",
                     "Claim the job with one conditional write, and go on only if that changed it. In SQL, "
                     "use UPDATE ... WHERE, or SELECT ... FOR UPDATE SKIP LOCKED in the same transaction."};
  if (seen.was_interrupted() && !seen.shows(Clue::second_copy)) return std::nullopt;
  if (seen.harm == Harm::duplicate_mail) return diagnosis_of_duplicate_mail(seen);
  if (seen.shows(Clue::unchecked_update))
    return Diagnosis{"unchecked_update", shown::kDeliveries | shown::kWrites,
                     "Both copies make " + seen.effect() +
                         ", although the conditional update before it can succeed for only one.",
                     "Check how many rows that update has changed, and go on only if it changed one."};
  if (MaybeDiagnosis known = diagnosis_of_unrecognized_copy(seen)) return known;
  const std::string fix =
      seen.has(FaultAction::replica) && seen.passes_with(FaultAction::twin)
          ? "Do not rely on an in-memory lock or a single thread. " + atomic_record_fix(seen) +
                " If you never run two processes, even during a deployment, add --replicas 1."
          : atomic_record_fix(seen);
  if (!seen.was_interrupted() &&
      (seen.makes(Move::overtake) || seen.has(FaultAction::related) || seen.has(FaultAction::related_batch)))
    return diagnosis_of_conflict(seen);
  // The rollback has not undone the change, so the record is not to blame.
  if (seen.shows(Clue::one_commit) && !seen.shows(Clue::other_store) && seen.row.faults.size() == 1 &&
      seen.was_interrupted() && seen.ends_at(MomentKind::committing) && seen.recognizes_redelivery())
    return std::nullopt;
  if (seen.shows(Clue::split_commits) && seen.was_interrupted() && !seen.has_two_copies() &&
      !seen.repeats_after_redelivery() && !seen.ends_at(MomentKind::acknowledged))
    return Diagnosis{"split_commits", shown::kDeliveries | shown::kWrites,
                     "The record in " + seen.text_of(Clue::unique_record) + " and " + seen.effect() +
                         " are not committed together.",
                     fix};
  // On the next day, the record may rather have expired.
  if (seen.shows(Clue::unique_record) && seen.makes(Move::shift_clock) && !seen.repeats_after_redelivery())
    return std::nullopt;
  if (seen.shows(Clue::unique_record))
    return Diagnosis{"record_ignored", shown::kDeliveries | shown::kWrites,
                     "The record in " + seen.text_of(Clue::unique_record) + " does not stop a repeat of " +
                         seen.effect() + ".",
                     fix};
  if (seen.shows(Clue::intent_row))
    return Diagnosis{"only_intent", shown::kDeliveries | shown::kWrites | shown::kCalls,
                     "The row in " + seen.text_of(Clue::intent_row) +
                         " shows only that the payment has begun, and nothing stops a repeat of " +
                         seen.effect() + ".",
                     fix};
  if (!seen.shows(Clue::second_copy)) return std::nullopt;
  // A check exists, and the restart has made the consumer forget its record.
  if (seen.makes(Move::kill) && seen.ends_at(MomentKind::acknowledged) && seen.passes_with(FaultAction::cut))
    return std::nullopt;
  const bool has_task = !seen.answer.queue_library.empty() &&
                        source_has(*seen.answer.source, SourceProperty::responds_to_sender);
  return Diagnosis{
      "no_deduplication", shown::kDeliveries | shown::kWrites,
      "No atomic check stops a second copy of the payment.",
      (has_task ? "Deduplicate in the task too, because " + seen.answer.queue_library + " can run it twice. "
                : "") +
          fix};
}

}  // namespace ackboard::trial
