#include "try/drive/confirmations.hpp"

#include "try/core/compare/runs.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/end_state.hpp"
#include "try/core/judge/findings.hpp"
#include "try/core/judge/regressions.hpp"
#include "try/problems.hpp"
#include "try/secrets/secrets.hpp"

namespace ackboard::trial {

Task<> Confirmations::review_finished() {
  for (std::size_t& run : history.finished) co_await review(run);
}

void Confirmations::take_failures_back() {
  problems_.clear();
  waiter.skipper.has_verdict = false;
}

Task<> Confirmations::review(std::size_t& run) {
  for (bool is_repeat = false; goes_on() && options.fault.empty() && reviewed_.insert(run).second;
       is_repeat = true) {
    Run& seen = history.runs[run];
    const std::optional<TrialRow> row = row_of(options, history, seen);
    if (!row || row->outcome == Outcome::holds || row->doubt == Doubt::drift ||
        (row->is_known && options.known->are_accepted))
      co_return;
    if (needs_whole_wait(*row, seen)) {
      waiter.skipper.has_verdict = false;
      co_await executor_.repeat(run);
      waiter.skipper.has_verdict = true;
      co_await executor_.count();
      continue;
    }
    const bool fails = is_break(row->outcome);
    Cause cause = fails ? cause_of_failure(check_history(options, history), *row) : Cause();
    if (fails && is_confirmed(cause, *row)) co_return;
    // A sweeper that only acts after a crash shows in no other run.
    const bool awaits_rows =
        !has_awaited_rows_ && row->outcome == Outcome::lost && seen.is_serial() &&
        seen.horizon == Millis(0) && !seen.is_stuck &&
        (seen.starts_with(FaultAction::kill) || seen.starts_with(FaultAction::sequence_kill)) &&
        !has_wrong_effects(history, seen) && !has_late_rows(history, seen);
    const bool is_stuck_burst =
        fails && seen.is_stuck && !seen.is_serial() && !std::exchange(has_repeated_burst_, true);
    // A value such as a duration can look constant.
    const bool may_be_chance =
        fails && row->is_acceptable && seen.is_serial() && !is_repeat &&
        std::ranges::all_of(damaging_deviations(history, seen),
                            [](const Deviation& each) { return !each.column.empty(); });
    const bool may_be_age = seen.is_reused && (fails || !executor_.can_spare_copy(seen));
    if (!may_be_age && !awaits_rows && !is_stuck_burst && !may_be_chance) {
      const bool still_fails = co_await controls_.control_values(seen);
      if (!still_fails) co_return;
      cause.runs.clear();
      problems_.emplace_back(std::move(cause), *row);
      if (options.reviews && row->is_acceptable) co_return;
      waiter.skipper.has_verdict = !options.keeps_going;  // a baseline needs the whole waits
      options.on_failure((seen.is_serial() ? row->name : kCrowdName) + ": " +
                         without_secrets(options, row->found));
      co_return;
    }
    has_awaited_rows_ = has_awaited_rows_ || awaits_rows;
    co_await executor_.repeat(run, awaits_rows);
    co_await executor_.count();
    if (loop.is_ok()) compare_with_confirmation(*row, seen, history.runs[run]);
  }
}

void Confirmations::compare_with_confirmation(const TrialRow& reused, Run& earlier, const Run& fresh) {
  const std::optional<TrialRow> row = row_of(options, history, fresh);
  const bool is_refuted = row && row->is_known && is_new_failure(reused);  // only its known damage came again
  if (row && !is_refuted && (row->outcome == reused.outcome || row->doubt == Doubt::drift)) return;
  executor_.distrust(earlier);
  if (!is_break(reused.outcome) || (row && is_new_failure(*row))) return;
  const bool came_late = std::ranges::any_of(history.runs, [&](const Run& first) {
    const std::optional<TrialRow> now = first.faults == fresh.faults && first.index < fresh.index
                                            ? row_of(options, history, first)
                                            : std::nullopt;
    return now && (now->outcome == Outcome::holds || now->is_known);
  });
  traits.has_relay = traits.has_relay || came_late;
  earlier.is_unconfirmed = !came_late && reused.is_acceptable;
  if (!came_late && !reused.is_acceptable)
    traits.doubts["\"" + (fresh.is_serial() ? reused.name : kCrowdName) + "\" failed once (" +
                  without_secrets(options, reused.found) + ") and passed in a new process"] =
        "Look for a delayed retry (add --wait 10s), and for state that outlives a payment, such as a counter "
        "or a leaked "
        "connection. If your consumer reads the rows of --setup only when it starts, add --fresh.";
}

bool Confirmations::has_new_damage(const TrialRow& row) const {
  return std::ranges::any_of(row.damage, [this](const DamagedPlace& place) {
    return std::ranges::none_of(problems_,
                                [&](const auto& each) { return each.second.damage.contains(place); });
  });
}

// A failure shortens the waits, so each other damage gets the whole horizon once.
bool Confirmations::needs_whole_wait(const TrialRow& row, const Run& run) {
  const bool was_cut_short = row.outcome == Outcome::inconclusive && run.horizon == Millis(0) &&
                             (row.doubt == Doubt::put_off || row.doubt == Doubt::still_waits);
  if (!was_cut_short || !run.is_serial() || !waiter.skipper.has_verdict || !waiter.skipper.is_on() ||
      options.stops_early() || !has_new_damage(row) || std::ranges::includes(awaited_damage_, row.damage))
    return false;
  awaited_damage_.insert(row.damage.begin(), row.damage.end());
  return true;
}

bool Confirmations::is_confirmed(const Cause& cause, const TrialRow& row) const {
  const auto fails_without_second_fault = [&](const Run& run) {
    if (!run.is_serial() || run.faults != std::vector{row.faults.front()}) return false;
    const std::optional<TrialRow> simpler = row_of(options, history, run);
    return simpler && is_new_failure(*simpler) && only_repeats(row, *simpler);
  };
  if (row.faults.size() > 1 && std::ranges::any_of(finished_runs(history), fails_without_second_fault))
    return true;
  return !has_new_damage(row) && std::ranges::any_of(problems_, [&](const auto& each) {
    return is_same_problem(each.first, each.second, cause, row);
  });
}

}  // namespace ackboard::trial
