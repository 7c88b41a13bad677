#include "try/drive/stages.hpp"

#include "try/core/compare/runs.hpp"
#include "try/core/guess/operations.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/end_state.hpp"
#include "try/core/judge/findings.hpp"
#include "try/core/judge/recovery.hpp"
#include "try/core/judge/regressions.hpp"
#include "try/core/judge/scheduled_work.hpp"
#include "try/core/net/trial_time.hpp"
#include "try/core/plan/equivalents.hpp"
#include "try/core/plan/order.hpp"
#include "try/core/plan/promising.hpp"
#include "try/core/plan/usual_steps.hpp"
#include "try/drive/share.hpp"
#include "try/problems.hpp"
#include "try/secrets/secrets.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial {
namespace {

// The events of a job up to this one. A pool that is already filled needs no new connection. The
// responses to a pipeline come between any of its requests, and a queue library has a routine of its own.
std::vector<Moment> path_to(const Moment& last, const Run& run) {
  std::vector<Moment> path;
  for (const Point& point : points_of(run)) {
    const MomentKind kind = point.moment.kind;
    if (point.moment == last) break;
    if (point.moment.job == last.job && kind != MomentKind::connecting && kind != MomentKind::called &&
        kind != MomentKind::unnamed_called && !point.sight->queue.is_of_library &&
        (!is_unnamed_read(kind) || kind == last.kind))
      path.push_back(point.moment);
  }
  return path;
}

bool went_as_usual(const History& history, const Run& run) {
  const Moment& moment = run.faults.front().moment;
  // A library's requests are numbered together with the application's.
  const auto is_like = [&](const Run& usual) {
    return path_to(moment, run) == path_to(moment, usual) &&
           (moment.job > usual.jobs.size() ||
            sight_at(usual, moment).queue.is_of_library == sight_at(run, moment).queue.is_of_library);
  };
  const std::optional<FaultAction> points_from = kind_of(run.faults.front().action).points_from;
  const auto has_its_points = [&](const Run& other) {
    const bool is_source = points_from && other.faults.size() == 1 && other.starts_with(*points_from);
    return (is_source || (run.reference > 0 && other.index == run.reference)) && is_like(other);
  };
  return run.has_hit() && !run.is_stuck &&
         (is_extra(run.faults.front().action) || run.has_sequence() || is_like(history.usual_run()) ||
          std::ranges::any_of(history.runs, has_its_points));
}

// An estimate for the progress line. The pairs are known only after the single faults. Each stage after them
// usually has one run.
std::size_t runs_from(Stage stage, const Plan& plan, const TrialOptions& options, const History& history) {
  if (!options.fault.empty()) return 0;
  const auto last_stages = static_cast<std::size_t>(
      std::ranges::count_if(kStages, [stage](Stage each) { return each > std::max(stage, Stage::pairs); }));
  if (stage >= Stage::pairs) return plan.schedules.size() + last_stages;
  const Choices choices(options, history);
  const auto singles = std::ranges::count_if(all_single_faults(choices), [&](const Candidate& each) {
    return each.is_default && (each.is_quick || !options.is_quick) &&
           choices.run_of(each.schedule.faults.front()) == nullptr;
  });
  return static_cast<std::size_t>(singles) + (options.is_quick ? 1 : 2) * history.baseline.sights.size() +
         last_stages;
}

// After a failure, only the current plan and the other crashes still run.
std::size_t crashes_after(const Plan& plan, const TrialOptions& options, const History& history) {
  const Plan crashes = plan_stage(Stage::other_crashes, options, history);
  return static_cast<std::size_t>(std::ranges::count_if(crashes.schedules, [&](const FaultSchedule& each) {
    return std::ranges::count(plan.schedules, each.faults, &FaultSchedule::faults) == 0;
  }));
}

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

Task<> Stages::run_all() {
  if (traits.further.has_period) co_await control_period();
  if (!loop.is_ok()) co_return;
  Share* const share = options.share;
  if (share != nullptr) share->begin(options, history);
  const bool has_plan = co_await run_stages();
  if (!has_plan) co_return;
  // No baseline may pass a trial that lacks its later stages.
  if (!can_start_ && (options.keeps_going || options.known) && options.fault.empty())
    traits.doubts[kCannotGoOn] = "Fix that failure, or leave its fault out with --skip.";
  if (loop.ending().end == TrialEnd::budget_ended && share == nullptr && expected_ > planned_)
    traits.notes.insert("Faults are planned in stages. The whole trial would have about " +
                        std::to_string(expected_) + ".");
  if (!options.fault.empty() && !history.finished.empty()) {
    // A new process would finish the work that the selected fault has left undone.
    const Run& selected = history.runs[history.finished.back()];
    if (std::ranges::all_of(selected.jobs, &MissedEffects::empty, &Job::missed))
      co_await control_values(selected);
    co_await control_next_day(selected);
  }
  if (planned_ == 0 && options.fault.empty() && share == nullptr) loop.refuse(kNothingToInject);
  // Stages were left out because of a failure, so another count must not take it back.
  history.is_counted = counted_runs_ == history.runs.size() && has_counted_failure(options, history);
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
    problems_.clear();
    waiter.skipper.has_verdict = false;
    next = 0;
  }
  co_return true;
}

bool Stages::may_reuse_for(const FaultSchedule& schedule) {
  if (!trusts_reuse_ || schedule.pace != Pace::serial || schedule.starts_with(FaultAction::sequence))
    return false;
  const Moment& moment = schedule.faults.front().moment;
  const bool is_first_crash =
      schedule.starts_with(FaultAction::kill) && fresh_jobs_.insert(moment.job).second;
  if (is_first_crash && (may_depend_on_process_age(history) || may_miss_writes(history))) return false;
  // A pool opens its connections for the first payment, and a cache is filled for it.
  const std::vector<Job>& usual = history.usual_run().jobs;
  if (moment.kind == MomentKind::connecting) return count_of(usual.back().seen, moment.kind) >= moment.count;
  if (const WarmUpSteps& warm_up = injector.warm_up_steps(); warm_up.exist())
    return !warm_up.need_new_process(moment);
  if (schedule.is_lockstep()) return usual.back().seen == usual.front().seen;
  return !is_unnamed_read(moment.kind) ||
         count_of(usual.back().seen, moment.kind) >= count_of(usual.front().seen, moment.kind);
}

// History::finished keeps the planner's order.
Task<> Stages::run_plan(const Plan& plan) {
  const bool is_serial = plan.schedules.front().pace == Pace::serial;
  const std::vector<std::size_t> order = order_of(plan.schedules, options);
  if (is_serial) planned_ += order.size();
  std::vector<std::size_t> taken;
  std::optional<std::set<TrialFault>> promising;
  for (auto next = order.begin(); next != order.end() && goes_on(); ++next) {
    if (is_serial && options.stops_early() && !problems_.empty()) {
      if (!promising) promising = promising_faults(Choices(options, history));
      if (!is_one_of(plan.schedules[*next], *promising)) {
        ++passed_over_;
        continue;
      }
    }
    if (!problems_.empty() && options.most_faults == 1 && !options.reviews && !options.keeps_going &&
        options.share == nullptr)
      expected_ = planned_ + crashes_after(plan, options, history);
    options.progress(done_, std::max(planned_, expected_));
    if (is_serial && options.interrupted()) loop.fail(TrialEnd::interrupted);
    if (is_serial && waiter.is_over_budget()) loop.fail(TrialEnd::budget_ended);
    const FaultSchedule& schedule = plan.schedules[*next];
    const bool may_reuse = may_reuse_for(schedule);  // a run in another shard counts too
    if (options.share != nullptr && !options.share->takes(schedule)) {
      if (is_serial) ++done_;
      continue;
    }
    if (schedule.starts_with(FaultAction::sequence)) co_await sample_sequence();
    if (loop.is_ok()) co_await execute_(schedule, may_reuse);
    std::size_t run = history.runs.back().index;
    co_await repeat_if_unready(run);
    if (history.runs[run].is_reused && can_start_ && !went_as_usual(history, history.runs[run])) {
      const Run& reused = history.runs[run];
      if (reused.is_stuck && !reused.account) trusts_reuse_ = false;
      co_await repeat(run);
      co_await repeat_if_unready(run);
      doubt_replaced_run(reused, history.runs[run]);
    }
    co_await repeat_if_missed(run);
    co_await repeat_if_astray(run);
    co_await end_if_spoiled(history.runs[run]);
    if (can_start_ || !source_has(options, SourceProperty::exits_after_work))
      co_await control_skipping(history.runs[run]);
    if (!loop.is_ok()) co_return;
    const auto later = std::ranges::count_if(taken, [&](std::size_t each) { return each > *next; });
    history.finished.insert(history.finished.end() - later, run);
    taken.push_back(*next);
    if (schedule.makes(Move::redeliver) || schedule.makes(Move::send_rival))
      known_leases_[run] = traits.longest_lease;
    if (is_serial) ++done_;
    if (loop.now() < next_count_at_) continue;
    co_await count();
    for (std::size_t& each : history.finished) co_await review(each);
  }
  co_await end_stage();
}

// These runs are not judged. They show what each message adds, and which values vary. The whole sequence
// comes twice, because its first run may create shared rows.
Task<> Stages::sample_sequence() {
  std::vector<std::string> orders;
  for (std::size_t length = 1; length <= traits.further.sequence_length; ++length)
    orders.push_back(listed_order(length));
  orders.push_back(orders.back());
  if (traits.further.sums_sequence) orders.emplace_back("0");
  for (const std::string& order : orders) {
    const FaultSchedule schedule =
        Choices(options, history).schedule_of({{FaultAction::sequence, {}, order}});
    if (loop.is_ok()) co_await execute_(schedule, trusts_reuse_);
    if (loop.is_ok() && history.runs.back().is_reused && history.runs.back().is_stuck)
      co_await execute_(schedule, false);
  }
}

// Each later fault would fail too if a scheduled job is locked out, or repeats its work in every run.
Task<> Stages::end_if_spoiled(const Run& run) {
  if (run.end == RunEnd::locked_out) can_start_ = false;
  if (!run.starts_with(FaultAction::second_run) || run.faults.size() > 1 || options.reviews ||
      options.keeps_going)
    co_return;
  co_await count();
  const TrialRow row = row_of(options, history, run).value_or(TrialRow());
  if (row.outcome == Outcome::twice && !row.is_known) can_start_ = false;
}

// A start may only have been slow, so the run is repeated with more time. If that does not help, the trial
// ends, because each further run could wait as long.
Task<> Stages::repeat_if_unready(std::size_t& run) {
  Run& first = history.runs[run];
  if (!loop.is_ok() || first.end != RunEnd::start_deadline || first.is_next_day) co_return;
  co_await count();
  if (const auto row = row_of(options, history, first); row && is_break(row->outcome)) co_return;
  supervisor.start_limit = longer_start_limit_;
  co_await repeat(run);
  const Run& second = history.runs[run];
  if (!loop.is_ok() || second.end != RunEnd::start_deadline) co_return;
  can_start_ = false;
  constexpr int kMostSlowdown = 10;  // of a start on a busy machine
  if (first.hits > 0 && longer_start_limit_ > kMostSlowdown * traits.longest_start)
    first.end = RunEnd::never_ready;
  run = first.index;
}

// A background task of the consumer can take a step out of turn once. Repeats end when they do not help.
Task<> Stages::repeat_if_missed(std::size_t& run) {
  constexpr int kMostUselessRepeats = 2;
  const Run& seen = history.runs[run];
  if (!loop.is_ok() || seen.faults.size() != 1 || seen.hits > 0 || seen.is_stuck || seen.awaits_retry ||
      !seen.is_serial() || seen.has_batch() || seen.makes(Move::send_rival) ||
      useless_repeats_ >= kMostUselessRepeats)
    co_return;
  co_await count();
  const std::optional<TrialRow> row = row_of(options, history, seen);
  if (!row || !row->harms.empty() || !unaccepted_deviations(history, seen).empty())
    co_return;  // a repeat must not hide a wrong result
  co_await repeat(run);
  if (history.runs[run].hits == 0) ++useless_repeats_;
}

Task<> Stages::repeat_if_astray(std::size_t& run) {
  if (!history.runs[run].went_astray) co_return;
  co_await count();
  // A run with a wrong result has no gap, and stands.
  if (!gap_of(options, history, history.runs[run]).empty()) co_await repeat(run);
}

// Skipping wakes the consumer's periodic work. A purge could then cause a loss, or erase a duplicate. So a
// run without a fault skips at least as long between two payments.
Task<> Stages::control_skipping(const Run& run) {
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
      co_await damage_of_idling(time, trusts_reuse_ && controlled > Millis(0) && !has_failed);
  if (damage.empty()) co_return;
  if (run.skipped_after_end > Elapsed(0)) {
    // A purge of rows does not explain a second charge, but it would spoil the later runs.
    if (row_of(options, history, run).value_or(TrialRow()).harms.contains(Harm::duplicate_charge) &&
        !has_extra_charge(history, history.runs.back())) {
      can_start_ = false;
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

Task<> Stages::idle_between_payments(Millis time, bool may_reuse) {
  FaultSchedule schedule{workload_of(WorkloadKind::plain, 1)};
  add_fresh_payment(schedule);
  schedule.idle_time = time;
  co_await execute_(schedule, may_reuse);
  co_await count();
}

// The run lasts longer than the usual wait after a fault, so that it also serves as the control for that.
Task<bool> Stages::finds_timer_work() {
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

Task<std::string> Stages::damage_of_idling(Millis time, bool may_reuse) {
  co_await idle_between_payments(time, may_reuse);
  if (!loop.is_ok()) co_return "";
  leave_out_periodic_changes(history, history.runs.back());
  co_return without_secrets(options, damage_of_time(history, history.runs.back()));
}

// If a finished payment becomes due again, the work of the next period would look like a duplicate.
Task<> Stages::control_period() {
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
Task<bool> Stages::control_values(const Run& run) {
  const auto fails = [&] { return is_break(row_of(options, history, run).value_or(TrialRow()).outcome); };
  const Run* const control = control_of(history, run);
  const bool is_controlled = control != nullptr && control->index > run.index;
  if (loop.is_ok() && can_start_ && !run.has_sequence() && !is_controlled && fails() &&
      !only_wrong_values(history, run).empty()) {
    FaultSchedule schedule{workload_of(WorkloadKind::plain, options.jobs_per_run())};
    schedule.is_control = true;
    co_await execute_(schedule, false);
    co_await count();
  }
  co_return fails();
}

// The date explains a duplicate only if the same crash causes none today. A whole trial has run that crash.
Task<> Stages::control_next_day(const Run& run) {
  if (!run.is_next_day || run.faults.size() != 1 || !loop.is_ok() || !can_start_) co_return;
  const TrialRow row = row_of(options, history, run).value_or(TrialRow());
  if (row.outcome != Outcome::twice || row.harms.contains(Harm::duplicate_charge)) co_return;
  FaultSchedule schedule = static_cast<const FaultSchedule&>(run);
  schedule.faults.front().action = FaultAction::kill;
  co_await execute_(schedule, false);
  co_await count();
}

Task<> Stages::repeat(std::size_t& run, bool awaits_rows) {
  FaultSchedule schedule = static_cast<const FaultSchedule&>(history.runs[run]);
  schedule.awaits_rows = awaits_rows;
  if (loop.is_ok()) co_await execute_(schedule, false);
  if (loop.is_ok()) run = history.runs.back().index;
}

// Counting takes at most about a tenth of the time.
Task<> Stages::count() {
  if (counted_runs_ == history.runs.size() || !loop.is_ok()) co_return;
  const Elapsed start = loop.now();
  bool is_counted = co_await supervisor.count_effects(true);
  if (!is_counted) {  // the consumer may hold a lock
    co_await waiter.retire_all();
    is_counted = co_await supervisor.count_effects();
  }
  if (is_counted) counted_runs_ = history.runs.size();
  next_count_at_ = start + 10 * (loop.now() - start);
}

Task<> Stages::review(std::size_t& run) {
  for (bool is_repeat = false; goes_on() && options.fault.empty() && reviewed_.insert(run).second;
       is_repeat = true) {
    Run& seen = history.runs[run];
    const std::optional<TrialRow> row = row_of(options, history, seen);
    if (!row || row->outcome == Outcome::holds || row->doubt == Doubt::drift ||
        (row->is_known && options.known->are_accepted))
      co_return;
    if (needs_whole_wait(*row, seen)) {
      waiter.skipper.has_verdict = false;
      co_await repeat(run);
      waiter.skipper.has_verdict = true;
      co_await count();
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
    if (!seen.is_reused && !awaits_rows && !is_stuck_burst && !may_be_chance) {
      const bool still_fails = co_await control_values(seen);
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
    co_await repeat(run, awaits_rows);
    co_await count();
    if (loop.is_ok()) compare_with_confirmation(*row, seen, history.runs[run]);
  }
}

// A reused process may reject a payment because of a lease, for which such a run does not wait, or because it
// has not read the rows of --setup. Anything else that a new process does not repeat comes from its age.
void Stages::doubt_replaced_run(const Run& reused, const Run& fresh) {
  const auto charges_twice = [&](const Run& run) {
    const std::optional<TrialRow> row = row_of(options, history, run);
    return row && row->harms.contains(Harm::duplicate_charge);
  };
  if (charges_twice(reused) && !charges_twice(fresh))
    traits.doubts[std::string("your consumer ") +
                  (source_of(options).calls_api ? "repeated an API call" : "charged twice") +
                  " after several runs in one process, but not in a new one"] =
        "Look for state that outlives a payment, such as a counter or a cache.";
  const bool may_reject =
      reused.account || traits.longest_lease > Timeouts::kShortestLease ||
      (!options.setting("setup").empty() && std::ranges::none_of(reused.jobs, &Job::is_settled));
  const auto is_unexplained = [&](const Job& job) {
    const bool was_hit = reused.hits > 0 && job.number == reused.faults[reused.hits - 1].moment.job;
    return job.attempts > 0 && !job.is_settled &&
           (!(job.is_answered || job.first_rejected_at) || !(may_reject || was_hit || job.is_wanted_later));
  };
  if (!reused.is_stuck || fresh.is_stuck || std::ranges::none_of(reused.jobs, is_unexplained)) return;
  traits.doubts["your consumer stopped working after several runs in one process (" + reused.trouble + ")"] =
      "Look for a connection or a lock that an error does not release. If your consumer reads the rows of "
      "--setup only when it starts, add --fresh.";
}

void Stages::compare_with_confirmation(const TrialRow& reused, Run& earlier, const Run& fresh) {
  const std::optional<TrialRow> row = row_of(options, history, fresh);
  const bool is_refuted = row && row->is_known && is_new_failure(reused);  // only its known damage came again
  if (row && !is_refuted && (row->outcome == reused.outcome || row->doubt == Doubt::drift)) return;
  trusts_reuse_ = false;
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

bool Stages::has_new_damage(const TrialRow& row) const {
  return std::ranges::any_of(row.damage, [this](const DamagedPlace& place) {
    return std::ranges::none_of(problems_,
                                [&](const auto& each) { return each.second.damage.contains(place); });
  });
}

// A failure shortens the waits, so each other damage gets the whole horizon once.
bool Stages::needs_whole_wait(const TrialRow& row, const Run& run) {
  const bool was_cut_short = row.outcome == Outcome::inconclusive && run.horizon == Millis(0) &&
                             (row.doubt == Doubt::put_off || row.doubt == Doubt::still_waits);
  if (!was_cut_short || !run.is_serial() || !waiter.skipper.has_verdict || !waiter.skipper.is_on() ||
      options.stops_early() || !has_new_damage(row) || std::ranges::includes(awaited_damage_, row.damage))
    return false;
  awaited_damage_.insert(row.damage.begin(), row.damage.end());
  return true;
}

bool Stages::is_confirmed(const Cause& cause, const TrialRow& row) const {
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

// Whether one fault has different results for different payments.
bool Stages::has_uneven_results() const {
  std::map<TrialFault, Outcome> outcomes;
  return std::ranges::any_of(finished_runs(history), [&](const Run& run) {
    const std::optional<TrialRow> row =
        run.is_serial() && run.faults.size() == 1 ? row_of(options, history, run) : std::nullopt;
    if (!row) return false;
    TrialFault fault = run.faults.front();
    fault.moment.job = 1;
    return outcomes.try_emplace(fault, row->outcome).first->second != row->outcome;
  });
}

// A duplicate that ran before the crashes did not wait for a lease that they revealed.
Task<> Stages::repeat_if_lease_was_unknown(std::size_t& run) {
  const auto known = known_leases_.find(run);
  if (known == known_leases_.end() || !options.is_quick || !goes_on()) co_return;
  const auto missed = [&](Millis least) { return known->second <= least && traits.longest_lease > least; };
  const Run& seen = history.runs[run];
  const bool was_accepted =
      seen.jobs.at(seen.faults.front().moment.job - 1).seen_of_copy.contains(MomentKind::acknowledged);
  if (was_accepted || !(missed(Millis(0)) || missed(Timeouts::kShortestLease))) co_return;
  co_await execute_(seen, trusts_reuse_);
  if (!loop.is_ok()) co_return;
  run = history.runs.back().index;
  const Run& reused = history.runs[run];
  if (!reused.is_reused || went_as_usual(history, reused)) co_return;
  co_await repeat(run);
  doubt_replaced_run(reused, history.runs[run]);
}

// A relay that was discovered late may have needed more time, or a restart. A long wait shows which.
Task<> Stages::end_stage() {
  for (std::size_t runs = 0; runs != history.runs.size() && loop.is_ok();) {
    runs = history.runs.size();
    co_await count();
    reviewed_.clear();
    for (std::size_t& run : history.finished) co_await review(run);
    late_work_.look_for_relay();
    const bool repeats_reused = goes_on() && has_uneven_results();
    trusts_reuse_ = trusts_reuse_ && !repeats_reused;
    for (std::size_t& run : history.finished) {
      const Run& seen = history.runs[run];
      const bool was_impatient = traits.has_relay && seen.gave_up_early;
      if (can_start_ && (was_impatient || (repeats_reused && seen.is_reused))) co_await repeat(run);
      co_await repeat_if_lease_was_unknown(run);
      if (was_impatient && !loop.is_ok()) run = 0;
    }
    done_ -= std::erase(history.finished, 0U);
  }
  // A trial must not leave out stages for a failure that was taken back.
  if (!options.stops_early() || unfinished() > passed_over_ || has_counted_failure(options, history))
    co_return;
  problems_.clear();
  waiter.skipper.has_verdict = false;
}

}  // namespace ackboard::trial
