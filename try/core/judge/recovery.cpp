#include "try/core/judge/recovery.hpp"

#include <algorithm>

#include "try/core/compare/runs.hpp"
#include "try/core/judge/acceptance.hpp"
#include "try/core/judge/end_state.hpp"
#include "try/core/judge/findings.hpp"

namespace ackboard::trial {
namespace {

// From the fault to the last step that the consumer took for its job.
Millis recovery_in(const Run& run) {
  const auto fault = std::ranges::find(run.story, StoryLine::Kind::fault, &StoryLine::kind);
  const auto last = std::find_if(run.story.rbegin(), run.story.rend(), [&](const StoryLine& line) {
    return line.moment && line.moment->job == run.faults.front().moment.job &&
           party_at(line.moment->kind) != Party::source && !is_unnamed_step(line.moment->kind);
  });
  if (fault == run.story.end() || last == run.story.rend()) return Millis(0);
  // A retry after the payment has finished is no part of its recovery.
  const Elapsed most =
      run.skipped_after_end > Elapsed(0) ? run.skipped - run.skipped_after_end : Elapsed::max();
  const Elapsed time = last->at - fault->at;
  return std::chrono::floor<Millis>(time - Timeouts::kLateEffect > most ? most : time);
}

std::string delay_sentence(const History& history, const SourceKind& source) {
  Millis after_crash{0}, after_error{0};
  for (const Run& run : finished_runs(history)) {
    if (run.skipped == Elapsed(0) || run.faults.size() != 1 || !run.is_serial() || run.is_stuck ||
        run.horizon > Millis(0) || run.awaited_restart || run.outage.errors > 0 ||
        !std::ranges::all_of(run.jobs, &MissedEffects::empty, &Job::missed))
      continue;
    const FaultAction action = run.faults.front().action;
    if (run.needs_restart()) after_crash = std::max(after_crash, recovery_in(run));
    if (action == FaultAction::cut || is_error(action)) after_error = std::max(after_error, recovery_in(run));
  }
  const std::string event =
      source_has(source, SourceProperty::pulls_work) ? "the job ran again " : "the work went on ";
  const bool tells_crash = after_crash >= Timeouts::kLateEffect,
             tells_error = after_error >= Timeouts::kLateEffect;
  // The pauses between runs double, so the lock may have expired earlier.
  if (source_has(source, SourceProperty::exits_after_work))
    return tells_crash || tells_error ? "After a fault, the work went on within " +
                                            recovery_text(std::max(after_crash, after_error)) + "."
                                      : "";
  if (!tells_crash)
    return tells_error ? "After an error, " + event + recovery_text(after_error) + " later." : "";
  return "After a crash, " + event + recovery_text(after_crash) + " later" +
         (tells_error ? "; after an error, " + recovery_text(after_error) + " later." : ".");
}

}  // namespace

std::string recovery_text(Millis time) {
  using std::chrono::minutes;
  using std::chrono::round;
  if (time < minutes(2)) return std::to_string(round<std::chrono::seconds>(time).count()) + " s";
  if (time >= std::chrono::days(2) && round<minutes>(time) % std::chrono::days(1) == minutes(0))
    return std::to_string(round<std::chrono::days>(time).count()) + " days";
  const auto count = round<minutes>(time).count();
  return count < 120 || count % 60 != 0 ? std::to_string(count) + " min" : std::to_string(count / 60) + " h";
}

std::string recovery_sentences(const History& history, const SourceKind& source) {
  std::string delay = delay_sentence(history, source);
  if (std::ranges::none_of(finished_runs(history), &Run::awaited_restart)) return delay;
  return delay + (delay.empty() ? "" : " ") + "After a failed request of " + history.stores.queue_library +
         " itself, the job waited until the worker was restarted.";
}

void leave_out_periodic_changes(History& history, const Run& control) {
  std::set<StorePlace>& periodic = history.stores.periodic;
  for (const RowChange& row : control.stores.rows) {
    if (row.owner == 0) periodic.insert(row.place);
  }
  for (std::size_t index = 0; index < history.fault_free_runs; ++index) {
    for (const RowChange& row : history.runs[index].stores.rows) periodic.erase(row.place);
  }
  for (Run& run : history.runs) {
    std::erase_if(run.stores.rows,
                  [&](const RowChange& row) { return row.owner == 0 && periodic.contains(row.place); });
  }
}

bool shows_timer_work(const History& history, const Run& control) {
  const auto is_work = [&](const Deviation& each) {
    const bool is_purge = each.column.empty() && (each.lacks_usual || each.action == kDeletedRow);
    return !is_purge && info_at(history, each.place).lifetime_s == 0 &&
           (each.owners.contains(control.jobs.front().id) ||
            (each.owners.contains(0) && !each.lacks_usual && is_damage(history, each)));
  };
  return !control.is_stuck && std::ranges::any_of(unaccepted_deviations(history, control), is_work);
}

std::string damage_of_time(const History& history, const Run& control) {
  // A new worker that does not even take the payment before the idle time is blocked by what the fault has
  // left behind, such as a lock file.
  if (control.is_stuck && !control.is_reused &&
      std::ranges::all_of(control.jobs.front().sights, is_unnamed_step, &Sight::kind))
    return "";
  const RunFinding finding = judge_end_state(history, control).finding;
  if (is_break(finding.outcome)) return finding.found;
  return control.is_stuck || control.exits > 0 ? control.trouble : "";
}

}  // namespace ackboard::trial
