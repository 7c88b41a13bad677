// The cause of each failure, and its fix.
#include <algorithm>

#include "try/diagnosis/symptom.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial {
namespace {

MaybeDiagnosis diagnosis_of_transaction(const Symptom& seen) {
  if (!seen.is_in_store()) return std::nullopt;
  const bool may_overlap =
      seen.has_two_payments() || seen.has_two_copies() || seen.row.was_overtaken || seen.row.exhausts_pool;
  if (seen.answer.splits_transactions || (seen.answer.shares_transactions && may_overlap))
    return Diagnosis{"BEGIN, the writes and COMMIT of a payment do not have one connection to themselves.",
                     "Give each handler its own connection from BEGIN to COMMIT. A call such as pool.query() "
                     "can use another connection each time."};
  // A transaction helps only where it is rolled back.
  if (seen.is_duplicate() && seen.repeats_after_redelivery()) return std::nullopt;
  if (seen.shows(Clue::outside_transaction) && !seen.shows(Clue::pending_row) &&
      !seen.shows(Clue::unsent_row) && (seen.is_duplicate() || seen.row.was_redelivered))
    return Diagnosis{"Your consumer makes " + seen.effect() + " outside the payment's transaction.",
                     seen.answer.store == TrialAnswer::Store::mongodb
                         ? "Pass the transaction's session to that operation."
                         : "Send that statement on the transaction's connection, before its COMMIT."};
  return std::nullopt;
}

MaybeDiagnosis diagnosis_of_refused_key(const Symptom& seen) {
  if (seen.shows(Clue::shared_key) && seen.has(FaultAction::related)) return diagnosis_of_conflict(seen);
  if (seen.shows(Clue::shared_key))
    return Diagnosis{
        "The provider received one key for two different payments.",
        "Derive the idempotency key from the payment ID, never from a delivery tag or a counter."};
  return Diagnosis{"The provider received one key for two different requests.",
                   "Send an identical request on every retry. Compute its amount once, and keep times and "
                   "attempt numbers out of it."};
}

MaybeDiagnosis diagnosis_of(const Symptom& seen) {
  if (seen.row.never_started)
    return Diagnosis{"Each new process of your consumer exits before it takes a message.",
                     "Look for what a killed process leaves behind, such as a lock file or a socket."};
  if (seen.has_siblings()) return diagnosis_of_siblings(seen);
  if (!seen.row.faults.empty() && kind_of(seen.row.faults.front().action).is_in_same_second)
    return diagnosis_of_same_second();
  if (!seen.row.faults.empty() && !seen.row.faults.front().order.empty() && !seen.was_interrupted())
    return diagnosis_of_sequence(seen);
  if (MaybeDiagnosis known = diagnosis_of_deadlock(seen)) return known;
  if (MaybeDiagnosis known = diagnosis_of_scheduled_job(seen)) return known;
  if (seen.harm == Harm::unpaid_effect && seen.shows(Clue::unlike_success))
    return Diagnosis{"A declined payment leaves a change that the contract does not accept.",
                     "If that change grants anything, skip it after a decline. If it only records the "
                     "attempt or the decline, accept it with --review."};
  if (seen.harm == Harm::unpaid_effect && seen.shows(Clue::effect_before_charge))
    return Diagnosis{"The effect comes before the charge, and stays when the charge is declined.",
                     "Charge first, or undo the earlier steps after a decline."};
  if (seen.harm == Harm::unpaid_effect)
    return Diagnosis{
        "A declined charge is treated as a success.",
        (seen.text_of(Clue::last_error).starts_with('2')
             ? "This API reports a decline in the body of a " + seen.text_of(Clue::last_error) +
                   ". After a decline"
             : "After a " + seen.text_of(Clue::last_error, "402")) +
            ", record the failure or retry, and skip the steps that follow a successful charge."};
  if (seen.shows(Clue::other_message) && seen.harm == Harm::wrong_state && !seen.has_two_payments())
    return Diagnosis{
        "The payment's message has other values than it has without the fault.",
        "Compute the message from values that no attempt changes, or store them with that change."};
  if (seen.row.harms.contains(Harm::wrong_charge)) {
    if (!seen.was_interrupted() && !seen.has_two_copies()) return diagnosis_of_conflict(seen);
    if (seen.shows(Clue::one_attempt) && seen.makes(Move::fail))
      return Diagnosis{"Your consumer goes on with other values after an error.",
                       std::string(seen.answer.source->advice_on_error)};
    return Diagnosis{"Another attempt for the payment computes another request than the first.",
                     "Compute the request from values that no attempt changes, or store it in the same "
                     "transaction as that change."};
  }
  if (MaybeDiagnosis known = diagnosis_of_transaction(seen)) return known;
  if (seen.row.was_refused && !seen.is_duplicate()) return diagnosis_of_refused_key(seen);
  if (seen.harm == Harm::reversed_charge)
    return Diagnosis{"A charge is reversed although its payment is retried.",
                     "Do not refund or cancel a charge while its payment can still be redelivered. The retry "
                     "gets the original response for its key, so the payment looks paid."};
  return seen.is_duplicate() ? diagnosis_of_duplicate(seen) : diagnosis_of_loss(seen);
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
  for (const Harm harm : row.harms) {
    const MaybeDiagnosis found = diagnosis_of({answer, row, harm});
    if (!found || cause.text.find(found->cause) != std::string::npos) continue;
    cause.text += (cause.text.empty() ? "" : " ") + found->cause;
    if (std::string fix = advice_to_show(answer, found->fix); !fix.empty())
      cause.fixes.push_back(std::move(fix));
  }
  if (!cause.text.empty()) return cause;
  cause.text = "No known cause fits this evidence.";
  cause.evidence.insert(cause.evidence.end(), row.requests.begin(), row.requests.end());
  return cause;
}

std::vector<Cause> causes_of(const TrialAnswer& answer) {
  std::vector<Cause> causes;
  for (const TrialRow* const row : failures_of(answer)) {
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
