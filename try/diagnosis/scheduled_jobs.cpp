// The causes of a failure in a program that finds its own work.
#include "try/diagnosis/symptom.hpp"

namespace ackboard::trial {

MaybeDiagnosis diagnosis_of_scheduled_job(const Symptom& seen) {
  const SourceKind& source = *seen.answer.source;
  if (!source.is_scheduled || seen.row.was_refused || seen.harm == Harm::wrong_charge ||
      seen.harm == Harm::reversed_charge)
    return std::nullopt;
  if (seen.row.harms.contains(Harm::no_recovery))
    return Diagnosis{
        "A run leaves a lock or unfinished work behind, which stops all later runs.",
        "Use a lock that ends with its process, such as flock or pg_try_advisory_lock, or one that expires. "
        "Go on after a payment that fails. Remove the lock before the next trial."};
  if (seen.has_two_copies() && !seen.was_interrupted())
    return Diagnosis{
        "Two overlapping runs both take the same due work.",
        "Take a lock in one atomic step before you select the work, and release it only in the run that got "
        "it. Or claim each row with a conditional UPDATE, and go on only if that changed it."};
  if (seen.is_duplicate() && seen.has(FaultAction::second_run) && !seen.was_interrupted())
    return Diagnosis{"Finished work is still due in the next run.",
                     "Record that the work is done, and select only what has no such record."};
  if (!seen.was_interrupted() || seen.harm == Harm::duplicate_charge) return std::nullopt;
  if (seen.is_duplicate())
    return Diagnosis{"The next run repeats work that the interrupted run had done but not recorded.",
                     seen.is_in_store()
                         ? "Commit " + seen.effect() + " and the mark that it is done in one transaction."
                         : "Record each mail before any other call or mail."};
  return Diagnosis{"Later runs do not finish the work of the interrupted run.",
                   std::string(seen.makes(Move::kill) ? source.advice_on_loss : source.advice_on_error)};
}

}  // namespace ackboard::trial
