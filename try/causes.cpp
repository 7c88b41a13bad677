// The cause of each failure, and its fix.
#include <algorithm>
#include <boost/algorithm/string/join.hpp>

#include "try/diagnosis/steps.hpp"
#include "try/diagnosis/symptom.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial {
namespace {

MaybeDiagnosis diagnosis_of_transaction(const Symptom& seen) {
  if (!seen.is_in_store()) return std::nullopt;
  const bool may_overlap =
      seen.has_two_payments() || seen.has_two_copies() || seen.row.was_overtaken || seen.row.exhausts_pool;
  if (seen.answer.splits_transactions || (seen.answer.shares_transactions && may_overlap))
    return Diagnosis{"shared_connection", shown::kWrites,
                     "BEGIN, the writes and COMMIT of a payment do not have one connection to themselves.",
                     "Give each handler its own connection from BEGIN to COMMIT. A call such as pool.query() "
                     "can use another connection each time."};
  // A transaction helps only where it is rolled back.
  if (!seen.was_interrupted() || (seen.is_duplicate() && seen.repeats_after_redelivery()))
    return std::nullopt;
  if (seen.shows(Clue::outside_transaction) && !seen.shows(Clue::pending_row) &&
      (seen.is_duplicate() || seen.row.was_redelivered))
    return Diagnosis{"outside_transaction", shown::kDeliveries | shown::kWrites,
                     "Your consumer makes " + seen.effect() + " outside the payment's transaction.",
                     seen.answer.store == TrialAnswer::Store::mongodb
                         ? "Pass the transaction's session to that operation."
                         : "Send that statement on the transaction's connection, before its COMMIT."};
  return std::nullopt;
}

MaybeDiagnosis diagnosis_of_refused_key(const Symptom& seen) {
  if (seen.shows(Clue::shared_key) && seen.has(FaultAction::related)) return diagnosis_of_conflict(seen);
  if (seen.shows(Clue::shared_key))
    return Diagnosis{
        "key_of_two_payments", shown::kCalls, "The provider received one key for two different payments.",
        "Derive the idempotency key from the payment ID, never from a delivery tag or a counter."};
  if (!seen.shows(Clue::resent_key)) return std::nullopt;
  return Diagnosis{"key_of_two_requests", shown::kCalls,
                   "The provider received one key for two different requests.",
                   "Send an identical request on every retry. Compute its amount once, and keep times and "
                   "attempt numbers out of it."};
}

MaybeDiagnosis diagnosis_of(const Symptom& seen) {
  if (seen.row.never_started) return diagnosis_of_failed_start("exits before it takes a message");
  if (MaybeDiagnosis known = diagnosis_of_sender(seen)) return known;
  if (seen.shows(Clue::undone_change) && seen.shows(Clue::accepted) && seen.harm == Harm::wrong_state &&
      !seen.row.harms.contains(Harm::missing_charge))
    return Diagnosis{"undone_change", shown::kDeliveries | shown::kWrites | shown::kCalls,
                     "A second row undid the payment's change of " + seen.text_of(Clue::undone_change) +
                         (seen.row.was_redelivered ? ", and the retry" : ", and your consumer") +
                         " finished the payment without making that change again.",
                     "After you undo a payment, either make the change again before a retry goes on, or "
                     "refuse every retry."};
  if (seen.has_siblings()) return diagnosis_of_siblings(seen);
  if (!seen.row.faults.empty() && kind_of(seen.row.faults.front().action).is_in_same_second)
    return diagnosis_of_same_second();
  if (!seen.row.faults.empty() && !seen.row.faults.front().order.empty() && !seen.was_interrupted())
    return diagnosis_of_sequence(seen);
  if (MaybeDiagnosis known = diagnosis_of_deadlock(seen)) return known;
  if (MaybeDiagnosis known = diagnosis_of_scheduled_job(seen)) return known;
  // Such a change may only record the decline.
  if (seen.harm == Harm::unpaid_effect && seen.shows(Clue::unlike_success)) return std::nullopt;
  if (seen.harm == Harm::unpaid_effect && seen.shows(Clue::effect_before_charge))
    return Diagnosis{"effect_before_decline", shown::kCalls | shown::kWrites,
                     "The effect comes before the charge, and stays when the charge is declined.",
                     "Charge first, or undo the earlier steps after a decline."};
  if (seen.harm == Harm::unpaid_effect)
    return Diagnosis{
        "decline_ignored", shown::kCalls | shown::kWrites, "A declined charge is treated as a success.",
        (seen.text_of(Clue::last_error).starts_with('2')
             ? "This API reports a decline in the body of a " + seen.text_of(Clue::last_error) +
                   ". After a decline"
             : "After a " + seen.text_of(Clue::last_error, "402")) +
            ", record the failure or retry, and skip the steps that follow a successful charge."};
  if (seen.shows(Clue::other_message) && seen.harm == Harm::wrong_state && !seen.has_two_payments())
    return std::nullopt;
  if (seen.row.harms.contains(Harm::wrong_charge)) {
    if (!seen.was_interrupted() && !seen.has_two_copies()) return diagnosis_of_conflict(seen);
    if (seen.shows(Clue::one_attempt) && seen.makes(Move::fail))
      return Diagnosis{"error_changes_request", shown::kDeliveries | shown::kReads | shown::kCalls,
                       "Your consumer goes on with other values after an error.",
                       std::string(seen.answer.source->advice_on_error)};
    if (seen.shows(Clue::one_attempt) && !seen.has_two_copies()) return std::nullopt;
    return Diagnosis{"changed_request", shown::kDeliveries | shown::kCalls,
                     "Another attempt for the payment computes another request than the first.",
                     "Compute the request from values that no attempt changes, or store it in the same "
                     "transaction as that change."};
  }
  if (MaybeDiagnosis known = diagnosis_of_transaction(seen)) return known;
  if (seen.row.was_refused && !seen.is_duplicate()) return diagnosis_of_refused_key(seen);
  if (seen.harm == Harm::reversed_charge)
    return Diagnosis{"reversed_charge", shown::kDeliveries | shown::kCalls,
                     "A charge is reversed although its payment is retried.",
                     "Do not refund or cancel a charge while its payment can still be redelivered. The retry "
                     "gets the original response for its key, so the payment looks paid."};
  return seen.is_duplicate() && !seen.shows(Clue::lasting_lock) ? diagnosis_of_duplicate(seen)
                                                                : diagnosis_of_loss(seen);
}

}  // namespace

std::string advice_to_show(const TrialAnswer& answer, const std::string& advice) {
  if (!answer.is_exercise) return advice;
  std::string kept;
  for (std::size_t start = 0, end = 0; start < advice.size(); start = end + 2) {
    end = std::min(advice.find(". ", start), advice.size());
    const std::string sentence = advice.substr(start, end + 1 - start);
    if (sentence.find(" --") == sentence.npos) kept.append(kept.empty() ? "" : " ").append(sentence);
  }
  return kept;
}

Cause cause_of_failure(const TrialAnswer& answer, const TrialRow& row) {
  Cause cause{"", {}, {&row}, row.evidence};
  EventKinds kinds = 0;
  for (const Harm harm : row.harms) {
    const MaybeDiagnosis found = diagnosis_of({answer, row, harm});
    if (!found || cause.text.find(found->cause) != std::string::npos) continue;
    cause.text += (cause.text.empty() ? "" : " ") + found->cause;
    cause.ids.emplace_back(found->id.name);
    kinds |= found->shown_by;
    if (std::string fix = advice_to_show(answer, found->fix); !fix.empty())
      cause.fixes.push_back(std::move(fix));
  }
  const bool is_known = !cause.ids.empty();
  cause.events = events_of_run(row, is_known ? kinds : shown::kAllButReads);
  cause.steps = steps_of_run(row);
  if (is_known) return cause;
  cause.ids = {"unknown"};
  cause.text = "No known cause fits this evidence.";
  cause.evidence.insert(cause.evidence.end(), row.requests.begin(), row.requests.end());
  return cause;
}

}  // namespace ackboard::trial
