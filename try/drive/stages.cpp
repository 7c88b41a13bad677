#include "try/drive/stages.hpp"

#include "try/core/judge/checker.hpp"
#include "try/core/judge/regressions.hpp"
#include "try/core/plan/order.hpp"
#include "try/core/plan/promising.hpp"
#include "try/drive/share.hpp"

namespace ackboard::trial {
namespace {

// Each stage after the pairs usually has one serial run. The progress line does not count bursts.
std::size_t last_runs_after(Stage stage) {
  return static_cast<std::size_t>(std::ranges::count_if(kStages, [stage](Stage each) {
    return each > std::max(stage, Stage::pairs) && each != Stage::concurrent &&
           each != Stage::concurrent_faults;
  }));
}

// An estimate for the progress line. The pairs are known only after the single faults. They grow with those
// faults, and not with the consumer's requests, most of which may belong to a queue library.
std::size_t runs_from(Stage stage, const Plan& plan, const TrialOptions& options, const History& history) {
  constexpr std::size_t kSinglesPerPair = 4;
  if (!options.fault.empty()) return 0;
  if (stage >= Stage::pairs) return plan.schedules.size() + last_runs_after(stage);
  const Choices choices(options, history);
  const auto singles =
      static_cast<std::size_t>(std::ranges::count_if(all_single_faults(choices), [&](const Candidate& each) {
        return each.is_default && (each.is_quick || !options.is_quick) &&
               choices.run_of(each.schedule.faults.front()) == nullptr;
      }));
  return singles + (history.finished.size() + singles) / kSinglesPerPair + last_runs_after(stage);
}

// After a failure, only the current plan and the other crashes still run.
std::size_t crashes_after(const Plan& plan, const TrialOptions& options, const History& history) {
  const Plan crashes = plan_stage(Stage::other_crashes, options, history);
  return static_cast<std::size_t>(std::ranges::count_if(crashes.schedules, [&](const FaultSchedule& each) {
    return std::ranges::count(plan.schedules, each.faults, &FaultSchedule::faults) == 0;
  }));
}

}  // namespace

Task<> Stages::run_all() {
  if (traits.further.has_period) co_await controls_.control_period();
  if (!loop.is_ok()) co_return;
  Share* const share = options.share;
  if (share != nullptr) share->begin(options, history);
  const bool has_plan = co_await run_stages();
  if (!has_plan) co_return;
  // No baseline may pass a trial that lacks its later stages.
  if (!executor_.can_start && (options.keeps_going || options.known) && options.fault.empty())
    traits.doubts[kCannotGoOn] = "Fix that failure, or leave its fault out with --skip.";
  if (loop.ending().end == TrialEnd::budget_ended && share == nullptr && expected_ > planned_)
    traits.notes.insert("Faults are planned in stages. The whole trial would have about " +
                        std::to_string(expected_) + ".");
  if (!options.fault.empty() && !history.finished.empty()) {
    // A new process would finish the work that the selected fault has left undone.
    const Run& selected = history.runs[history.finished.back()];
    if (std::ranges::all_of(selected.jobs, &MissedEffects::empty, &Job::missed))
      co_await controls_.control_values(selected);
    co_await controls_.control_next_day(selected);
  }
  if (planned_ == 0 && options.fault.empty() && share == nullptr) loop.refuse(kNothingToInject);
  // Stages were left out because of a failure, so another count must not take it back.
  history.is_counted = executor_.has_counted_all() && has_counted_failure(options, history);
  co_await waiter.retire_all();
  if (!history.is_counted) history.is_counted = co_await supervisor.count_effects();
}

// Returns false if --fault names no fault.
Task<bool> Stages::run_stages() {
  Share* const share = options.share;
  bool has_failed = false;
  for (std::size_t next = 0; next < kStages.size() && goes_on(); ++next) {
    const Stage stage = kStages.at(next);
    const Plan plan =
        share != nullptr ? share->plan(stage, options, history) : plan_stage(stage, options, history);
    if (!plan.error.empty()) {
      loop.fail(TrialEnd::bad_input, plan.error, "", plan.nearest);
      co_return false;
    }
    if (plan.schedules.empty()) continue;
    // On the next day, the consumer may rightly expire the rows of earlier runs.
    if (stage == Stage::next_day) supervisor.closed_runs = history.runs.size();
    expected_ = done_ + runs_from(stage, plan, options, history);
    co_await run_plan(plan);
    if (share != nullptr || stage >= Stage::pairs || !options.fault.empty() || !goes_on()) continue;
    // A later run can take a failure back. The faults that it has kept from running are then due.
    const bool had_failed = std::exchange(has_failed, has_counted_failure(options, history));
    if (has_failed || (!had_failed && passed_over_ == 0)) continue;
    planned_ -= std::exchange(passed_over_, 0);
    confirmations_.take_failures_back();
    next = 0;
  }
  co_return true;
}

// History::finished keeps the planner's order.
Task<> Stages::run_plan(const Plan& plan) {
  const bool is_serial = plan.schedules.front().pace == Pace::serial;
  const std::vector<std::size_t> order = order_of(plan.schedules, options);
  if (is_serial) planned_ += order.size();
  std::vector<std::size_t> taken;
  std::optional<std::set<TrialFault>> promising;
  for (auto next = order.begin(); next != order.end() && goes_on(); ++next) {
    if (is_serial && options.stops_early() && confirmations_.has_problem()) {
      if (!promising) promising = promising_faults(Choices(options, history));
      if (!is_one_of(plan.schedules[*next], *promising)) {
        ++passed_over_;
        continue;
      }
    }
    if (confirmations_.has_problem() && options.most_faults == 1 && !options.reviews &&
        !options.keeps_going && options.share == nullptr)
      expected_ = planned_ + crashes_after(plan, options, history);
    options.progress(done_, std::max(planned_, expected_));
    if (is_serial && options.interrupted()) loop.fail(TrialEnd::interrupted);
    if (is_serial && waiter.is_over_budget()) loop.fail(TrialEnd::budget_ended);
    const FaultSchedule& schedule = plan.schedules[*next];
    const bool may_reuse = repeats_.may_reuse_for(schedule);  // a run in another shard counts too
    if (options.share != nullptr && !options.share->takes(schedule)) {
      if (is_serial) ++done_;
      continue;
    }
    if (schedule.starts_with(FaultAction::sequence)) co_await controls_.sample_sequence();
    if (!loop.is_ok()) co_return;  // the last run would be another one
    co_await executor_.execute(schedule, may_reuse);
    std::size_t run = history.runs.back().index;
    co_await repeats_.repeat_if_unusable(run);
    co_await end_if_spoiled(history.runs[run]);
    if (executor_.can_start || !source_has(options, SourceProperty::exits_after_work))
      co_await controls_.control_skipping(history.runs[run]);
    if (!loop.is_ok()) co_return;
    const auto later = std::ranges::count_if(taken, [&](std::size_t each) { return each > *next; });
    history.finished.insert(history.finished.end() - later, run);
    taken.push_back(*next);
    repeats_.note_lease(run);
    if (is_serial) ++done_;
    if (!executor_.is_count_due()) continue;
    co_await executor_.count();
    co_await confirmations_.review_finished();
  }
  co_await end_stage();
}

// Each later fault would fail too if a scheduled job is locked out, or repeats its work in every run.
Task<> Stages::end_if_spoiled(const Run& run) {
  if (run.end == RunEnd::locked_out) executor_.can_start = false;
  if (!run.starts_with(FaultAction::second_run) || run.faults.size() > 1 || options.reviews ||
      options.keeps_going)
    co_return;
  co_await executor_.count();
  const TrialRow row = row_of(options, history, run).value_or(TrialRow());
  if (row.outcome == Outcome::twice && !row.is_known) executor_.can_start = false;
}

// A relay that was discovered late may have needed more time, or a restart. A long wait shows which.
Task<> Stages::end_stage() {
  for (std::size_t runs = 0; runs != history.runs.size() && loop.is_ok();) {
    runs = history.runs.size();
    co_await executor_.count();
    confirmations_.forget_reviews();
    co_await confirmations_.review_finished();
    late_work_.look_for_relay();
    const bool repeats_reused = goes_on() && repeats_.has_uneven_results();
    executor_.trusts_reuse = executor_.trusts_reuse && !repeats_reused;
    for (std::size_t& run : history.finished) {
      const Run& seen = history.runs[run];
      const bool was_impatient = traits.has_relay && seen.gave_up_early;
      if (executor_.can_start && (was_impatient || (repeats_reused && seen.is_reused)))
        co_await executor_.repeat(run);
      if (goes_on()) co_await repeats_.repeat_if_lease_was_unknown(run);
      if (was_impatient && !loop.is_ok()) run = 0;
    }
    done_ -= std::erase(history.finished, 0U);
  }
  // A trial must not leave out stages for a failure that was taken back.
  if (!options.stops_early() || unfinished() > passed_over_ || has_counted_failure(options, history))
    co_return;
  confirmations_.take_failures_back();
}

}  // namespace ackboard::trial
