// The causes of a failure in a program that finds its own work.
#include "try/core/compare/mails.hpp"
#include "try/core/judge/scheduled_work.hpp"
#include "try/diagnosis/symptom.hpp"

namespace ackboard::trial {
namespace {

// Whether the first run with a fault made no lasting write, and the next one came much later. A timer's
// next run begins with the restart, whenever it ticks.
bool has_left_nothing(const TrialRow& row, bool has_timer) {
  constexpr std::array kWrites{MomentKind::committed, MomentKind::written, MomentKind::called,
                               MomentKind::unnamed_called};
  const StoryLine* fault = nullptr;
  bool has_written = false;
  for (const StoryLine& line : row.story) {
    if (line.kind == StoryLine::Kind::fault) fault = &line;
    if (!line.moment) continue;
    const bool is_start = line.moment->kind == MomentKind::delivered;
    if (is_start && fault != nullptr)
      return !has_written && (has_timer || line.at - fault->at >= std::chrono::minutes(1));
    has_written = !is_start && (has_written || std::ranges::count(kWrites, line.moment->kind) > 0);
  }
  return false;
}

// Whether one run sent more mails for the first payment than usual, and not a period apart.
bool mails_twice_at_once(const Symptom& seen) {
  const auto usual = std::ranges::count(seen.answer.sights, MomentKind::mailing, &Sight::kind);
  std::vector<std::chrono::microseconds> mails;  // of the last minute
  for (const StoryLine& line : seen.row.story) {
    if (line.moment && line.moment->kind == MomentKind::delivered) mails.clear();
    if (!line.moment || line.moment->kind != MomentKind::mailing || line.moment->job != 1) continue;
    std::erase_if(mails, [&](auto at) { return line.at - at >= std::chrono::minutes(1); });
    mails.push_back(line.at);
    if (mails.size() > 1 && std::ssize(mails) > usual) return true;
  }
  return false;
}

}  // namespace

MaybeDiagnosis diagnosis_of_scheduled_job(const Symptom& seen) {
  const SourceKind& source = *seen.answer.source;
  if (!source_has(source, SourceProperty::finds_due_work) || seen.row.was_refused ||
      seen.harm == Harm::wrong_charge || seen.harm == Harm::reversed_charge)
    return std::nullopt;
  const auto tells = [&](const char* line) {
    return std::ranges::count(seen.row.story, line, &StoryLine::text) > 0;
  };
  if (seen.row.harms.contains(Harm::no_recovery) && tells(kOwnTimerLine) && !seen.makes(Move::kill))
    return Diagnosis{"later_runs_stopped", shown::kDeliveries | shown::kWrites,
                     "Your consumer keeps running, but its later ticks do no work.",
                     "Catch each error inside the tick, because it can end the timer. Also after an error, "
                     "release each flag and lock, and replace a broken connection."};
  if (seen.row.harms.contains(Harm::no_recovery))
    return Diagnosis{
        "later_runs_stopped", shown::kDeliveries | shown::kWrites,
        "A run leaves something behind that stops all later runs.",
        "Use a lock that ends with its process, such as flock or pg_try_advisory_lock, or one that expires. "
        "Go on after a payment that fails. Remove the lock before the next trial."};
  const std::string catch_up =
      "Select all unfinished work that is due by now, as in due <= current_date, and not only that of the "
      "present period.";
  if (seen.has(FaultAction::missed_run) && !seen.is_duplicate())
    return Diagnosis{"missed_run", shown::kDeliveries | shown::kWrites,
                     "The next run does not make up for a missed one.", catch_up};
  if (seen.has(FaultAction::missed_run) && seen.harm == Harm::duplicate_mail && mails_twice_at_once(seen))
    return Diagnosis{"catch_up_repeats", shown::kDeliveries | shown::kSends,
                     "The late run sends the same mail once for each period.",
                     "After a missed run, send each mail only once."};
  if (seen.is_duplicate() && seen.has(FaultAction::more_runs))
    return Diagnosis{
        "still_due", shown::kDeliveries | shown::kWrites | shown::kCalls | shown::kSends,
        "Finished work becomes due again in a later period.",
        "Record that the work is done, and select only what has no such record. If that repeat is "
        "intended, add --skip \"more runs\"."};
  // Only the user knows whether the work is meant to recur, so the fix covers both cases.
  if (seen.is_duplicate() && seen.shows(Clue::recurring_work) && !seen.was_interrupted() &&
      !seen.has_two_copies() && !seen.has(FaultAction::new_work))
    return Diagnosis{
        "still_due", shown::kDeliveries | shown::kWrites | shown::kCalls | shown::kSends,
        tells(kSecondInstanceLine)
            ? "Finished work is still due in later ticks, and a second instance adds its own."
            : "Finished work is still due in a later run.",
        "Record that the work is done, and select only what has no such record. If it is due in each period, "
        "record the period too, under a unique constraint" +
            std::string(tells(kSecondInstanceLine) ? ", or add --replicas 1 if only one instance ever runs."
                                                   : ".")};
  if (seen.has(FaultAction::new_work))
    return Diagnosis{"work_between_steps", shown::kReads | shown::kWrites,
                     "The steps of a run disagree about work that became due between them.",
                     "Select the due rows once, and change only those, by their IDs. Move a cursor to the "
                     "last row that you have read, and not to the present."};
  if (std::ranges::any_of(seen.row.story, is_long_pause) && seen.is_duplicate() && !seen.was_interrupted())
    return Diagnosis{"overlapping_runs", shown::kDeliveries | shown::kWrites | shown::kCalls | shown::kSends,
                     "A slow run outlasts its lock, and the run that takes the lock over does the same work.",
                     "Claim each row with a conditional UPDATE, and go on only if that changed it. Give each "
                     "call an idempotency key. A longer lock only makes this rarer."};
  if (tells(kSecondInstanceLine) && seen.is_duplicate() && !seen.was_interrupted())
    return Diagnosis{"second_instance", shown::kDeliveries | shown::kWrites | shown::kCalls | shown::kSends,
                     "Each instance of your consumer has its own timer, and both do the same due work.",
                     "Record that the work is done, and select it under a lock that all instances share. Or "
                     "claim each row with a conditional UPDATE. If only one instance ever runs, also during "
                     "a deployment, add --replicas 1."};
  if (seen.has_two_copies() && !seen.was_interrupted())
    return Diagnosis{
        "overlapping_runs", shown::kDeliveries | shown::kWrites | shown::kCalls | shown::kSends,
        "Two overlapping runs both take the same due work.",
        "Take a lock in one atomic step before you select the work, and release it only in the run that got "
        "it. Or claim each row with a conditional UPDATE, and go on only if that changed it."};
  if (seen.is_duplicate() && seen.has(FaultAction::second_run) && !seen.was_interrupted())
    return Diagnosis{"still_due", shown::kDeliveries | shown::kWrites | shown::kCalls | shown::kSends,
                     "Finished work is still due in the next run.",
                     "Record that the work is done, and select only what has no such record."};
  if (!seen.was_interrupted() || seen.harm == Harm::duplicate_charge) return std::nullopt;
  if (seen.is_duplicate())
    return Diagnosis{"unrecorded_work", shown::kDeliveries | shown::kWrites | shown::kSends,
                     "The next run repeats work that the interrupted run had done but not recorded.",
                     seen.is_in_store()
                         ? "Commit " + seen.effect() + " and the mark that it is done in one transaction."
                         : "Record each mail before any other call or mail."};
  // The work was done, with other values.
  if (seen.harm == Harm::wrong_state && seen.row.harms.contains(Harm::wrong_charge)) return std::nullopt;
  if (has_left_nothing(seen.row, tells(kOwnTimerLine)))
    return Diagnosis{"no_longer_due", shown::kDeliveries | shown::kWrites,
                     "Later runs no longer select the work, although the interrupted run committed nothing.",
                     catch_up};
  return Diagnosis{"unfinished_run", shown::kDeliveries | shown::kWrites,
                   "Later runs do not finish the work of the interrupted run.",
                   std::string(seen.makes(Move::kill) ? source.advice_on_loss : source.advice_on_error)};
}

}  // namespace ackboard::trial
