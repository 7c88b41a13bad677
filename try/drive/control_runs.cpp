#include "try/drive/control_runs.hpp"

#include "try/core/compare/runs.hpp"
#include "try/core/guess/operations.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/end_state.hpp"
#include "try/core/judge/findings.hpp"
#include "try/core/judge/recovery.hpp"
#include "try/core/judge/scheduled_work.hpp"
#include "try/core/net/trial_time.hpp"
#include "try/core/plan/choices.hpp"
#include "try/secrets/secrets.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial {
namespace {

bool has_extra_charge(const History& history, const Run& run) {
  return std::ranges::any_of(run.jobs, [&](const Job& job) {
    return std::ranges::any_of(history.baseline.operations, [&](const std::string& operation) {
      return is_payment_operation(operation) &&
             count_of(job.charges, operation) > count_of(history.fault_free().jobs.back().charges, operation);
    });
  });
}

// Uses the trial's clock, and the later of local midnight and midnight in UTC.
std::chrono::seconds time_since_midnight() {
  const std::time_t now = trial_unix_time();
  std::tm local{};
  localtime_r(&now, &local);
  const std::chrono::days day(1);
  return std::min(std::chrono::seconds(now) % day, std::chrono::seconds(now + local.tm_gmtoff) % day);
}

}  // namespace

// These runs are not judged. They show what each message adds, and which values vary. The whole sequence
// comes twice, because its first run may create shared rows.
Task<> ControlRuns::sample_sequence() {
  std::vector<std::string> orders;
  for (std::size_t length = 1; length <= traits.further.sequence_length; ++length)
    orders.push_back(listed_order(length));
  orders.push_back(orders.back());
  if (traits.further.sums_sequence) orders.emplace_back("0");
  for (const std::string& order : orders) {
    const FaultSchedule schedule =
        Choices(options, history).schedule_of({{FaultAction::sequence, {}, order}});
    if (loop.is_ok()) co_await executor_.execute(schedule, executor_.trusts_reuse);
    if (loop.is_ok() && history.runs.back().is_reused && history.runs.back().is_stuck)
      co_await executor_.execute(schedule, false);
  }
}

// Skipping wakes the consumer's periodic work. A purge could then cause a loss, or erase a duplicate. So a
// run without a fault skips at least as long between two payments.
Task<> ControlRuns::control_skipping(const Run& run) {
  Millis skipped = std::min(std::chrono::ceil<Millis>(run.skipped), waiter.skipper.horizon());
  if (!loop.is_ok() || skipped <= Timeouts::kLateEffect) co_return;
  // control_period() has shown what a skipped period does to recurring work.
  if (traits.has_recurring_work && run.skipped_after_end == Elapsed(0) &&
      (misses_a_run(run) || has_more_runs(run) || recorder.is_closed(run.jobs.front().id)))
    co_return;
  // A new date can make the work of a scheduled job due again, so the control must reach one too.
  if (source_has(options, SourceProperty::finds_due_work) &&
      time_since_midnight() <= skipped + loop.since(run.start))
    skipped = waiter.skipper.horizon();
  // Only a new process shows the timers that fire once, which could explain a failure.
  const bool has_failed = run.is_stuck || has_wrong_effects(history, run);
  Millis controlled{0};
  for (const Run& each : history.runs) {
    if (!has_failed || !each.is_reused) controlled = std::max(controlled, each.idle_time);
  }
  if (skipped <= controlled) co_return;
  const Millis time = std::min(skipped + skipped / 2, waiter.skipper.horizon());
  const std::string damage =
      co_await damage_of_idling(time, executor_.trusts_reuse && controlled > Millis(0) && !has_failed);
  if (damage.empty()) co_return;
  if (run.skipped_after_end > Elapsed(0)) {
    // A purge of rows does not explain a second charge, but it would spoil the later runs.
    if (row_of(options, history, run).value_or(TrialRow()).harms.contains(Harm::duplicate_charge) &&
        !has_extra_charge(history, history.runs.back())) {
      executor_.can_start = false;
      co_return;
    }
    const bool has_awaited_sweeper = waiter.left_work_wait == LeftWorkWait::slow_sweeper &&
                                     run.skipped_after_end > Timeouts::kSlowRelay * 3 / 2;
    waiter.left_work_wait = has_awaited_sweeper ? LeftWorkWait::usual_poll : LeftWorkWait::none;
    co_return loop.fail(TrialEnd::interrupted);
  }
  waiter.skipper.use_real_time("skipping " + recovery_text(time) +
                               " changed the result of a run without faults (" + damage + ")");
}

Task<> ControlRuns::idle_between_payments(Millis time, bool may_reuse) {
  FaultSchedule schedule{workload_of(WorkloadKind::plain, 1)};
  add_fresh_payment(schedule);
  schedule.idle_time = time;
  co_await executor_.execute(schedule, may_reuse);
  co_await executor_.count();
}

// The run lasts longer than the usual wait after a fault, so that it also serves as the control for that.
Task<bool> ControlRuns::finds_timer_work() {
  if (!waiter.skipper.is_on() || source_has(options, SourceProperty::exits_after_work) ||
      options.has_timer_work || options.watch == Millis(0) || options.watch >= Timeouts::kSlowRelay)
    co_return false;
  co_await idle_between_payments(Timeouts::kSlowRelay * 11 / 10, false);
  if (!loop.is_ok()) co_return false;
  Run& control = history.runs.back();
  const bool has_skipped = waiter.skipper.is_on() && control.lost_clock.empty();
  if (has_skipped && shows_timer_work(history, control)) co_return true;
  leave_out_periodic_changes(history, control);
  if (!has_skipped || !damage_of_time(history, control).empty()) control.idle_time = Millis(0);
  co_return false;
}

Task<std::string> ControlRuns::damage_of_idling(Millis time, bool may_reuse) {
  co_await idle_between_payments(time, may_reuse);
  if (!loop.is_ok()) co_return "";
  leave_out_periodic_changes(history, history.runs.back());
  co_return without_secrets(options, damage_of_time(history, history.runs.back()));
}

// If a finished payment becomes due again, the work of the next period would look like a duplicate.
Task<> ControlRuns::control_period() {
  if (!waiter.skipper.is_on()) {
    const std::string& obstacle = waiter.skipper.obstacle();
    traits.further.has_period = false;
    const std::string doubt = "Ackboard could not skip the period of --every";
    traits.doubts[doubt] =
        obstacle.empty() ? "Remove --real-time or --every."
                         : "Remove --every, or let Ackboard skip time. It did not, because " + obstacle + ".";
    if (options.fault.starts_with(action_words(FaultAction::missed_run).name))
      loop.refuse(doubt + ". " + traits.doubts[doubt]);
    co_return;
  }
  const Millis horizon = waiter.skipper.horizon();
  const std::string damage = co_await damage_of_idling(horizon, false);
  if (damage.empty()) co_return;
  std::set<std::string> places;
  for (const DamagedPlace& each : judge_end_state(history, history.runs.back()).damage)
    places.insert(each.place.substr(0, each.place.find('[')));
  history.runs.back().idle_time = Millis(0);  // a shorter skip needs a control of its own
  for (const Job& job : history.runs.back().jobs) recorder.close(job);
  traits.has_recurring_work = true;
  // The fault "more runs" reports a single repeat.
  if (options.fault.empty() && !traits.further.repeats_later) {
    const std::string extent = " within " + recovery_text(horizon) + " (" + damage + ")";
    for (const std::string& place : places)
      traits.assumptions["recurring:" + place] = {
          ("a finished payment rightly gets more work in " + place).append(extent),
          "If the work is due only once, record that it is done, and select only what has no such record."};
  }
  traits.immediate_rerun = "Even without a fault, a payment's result changed within " +
                           recovery_text(horizon) + " (" + damage +
                           "). That would hide a duplicate, so after most faults the next run came at once. "
                           "To keep the period, let "
                           "--setup create work that is due only once.";
}

// A value may depend on the number of earlier payments, as an early-bird price does. Returns whether the run
// still fails.
Task<bool> ControlRuns::control_values(const Run& run) {
  const auto fails = [&] { return is_break(row_of(options, history, run).value_or(TrialRow()).outcome); };
  const Run* const control = control_of(history, run);
  const bool is_controlled = control != nullptr && control->index > run.index;
  if (loop.is_ok() && executor_.can_start && !run.has_sequence() && !is_controlled && fails() &&
      !only_wrong_values(history, run).empty()) {
    FaultSchedule schedule{workload_of(WorkloadKind::plain, options.jobs_per_run())};
    schedule.is_control = true;
    co_await executor_.execute(schedule, false);
    co_await executor_.count();
  }
  co_return fails();
}

// The date explains a duplicate only if the same crash causes none today. A whole trial has run that crash.
Task<> ControlRuns::control_next_day(const Run& run) {
  if (!run.is_next_day || run.faults.size() != 1 || !loop.is_ok() || !executor_.can_start) co_return;
  const TrialRow row = row_of(options, history, run).value_or(TrialRow());
  if (row.outcome != Outcome::twice || row.harms.contains(Harm::duplicate_charge)) co_return;
  FaultSchedule schedule = static_cast<const FaultSchedule&>(run);
  schedule.faults.front().action = FaultAction::kill;
  co_await executor_.execute(schedule, false);
  co_await executor_.count();
}

}  // namespace ackboard::trial
