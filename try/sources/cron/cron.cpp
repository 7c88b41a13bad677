#include "try/sources/cron/cron.hpp"

#include "try/core/compare/runs.hpp"
#include "try/core/judge/end_state.hpp"
#include "try/core/judge/findings.hpp"
#include "try/core/judge/scheduled_work.hpp"
#include "try/live/option_values.hpp"
#include "try/sources/cron/cron_source.hpp"
#include "try/sources/cron/process_executor.hpp"
#include "try/sources/cron/timer_executor.hpp"

namespace ackboard::trial {

namespace {

constexpr std::array kCronPoints{
    InjectionPoint{MomentKind::delivered, PointFaults::none, "at the start", "when it started for {}",
                   "A run starts for {}", "run for {}", true},
    InjectionPoint{MomentKind::acknowledged, PointFaults::none, "at the exit", "when it exited after {}",
                   "The run for {} ends", "exit"},
    InjectionPoint{MomentKind::settled, PointFaults::none, "after the exit", "after it had exited for {}"}};

bool repeats_first_payment(const History& history, const Run& run) {
  const RunFinding finding = judge_end_state(history, run).finding;
  return finding.outcome == Outcome::twice && std::ranges::count(finding.jobs, 1U) > 0;
}

void check_period(const TrialOptions& options, OptionErrors& errors) {
  errors.check("every", period_option(options).error);
}

}  // namespace

CronSource::CronSource(const SourceContext& context)
    : SourceContext(context), executor_(std::make_unique<ProcessExecutor>(context)) {
  traits.further.runs_again = traits.further.batches = traits.further.adds_work = true;
  if (const std::string error = period_option(options).error; !error.empty()) loop.refuse(error);
  traits.further.has_period = period_ > Millis(0);
  if (!traits.further.has_period) {
    traits.immediate_rerun = "Add the job's period, as in --every 1d, so that the trial can leave out a run.";
    traits.assumptions["rerun at once"] = {"your scheduler repeats a failed or missed run at once",
                                           traits.immediate_rerun};
    traits.gaps.emplace("a missed run, and keys that contain the date (add --every)");
  }
  if (options.setting("setup").empty())
    loop.refuse("--cron needs --setup, with SQL or a command that makes payment {id} due");
  for (const std::string option : {"payload", "event", "older", "headers", "worker", "ready", "start"}) {
    if (!options.setting(option).empty()) loop.refuse("--" + option + " does not apply to --cron");
  }
  if (options.replicas == 1) traits.gaps.emplace("overlapping runs (remove --replicas 1)");
}

Task<> CronSource::start() {
  if (has_timer()) executor_ = std::make_unique<TimerExecutor>(static_cast<SourceContext&>(*this));
  co_return;
}

// The program may rightly return to a finished payment when days have been skipped for another one.
Task<> CronSource::open(Run& run) {
  run.awaits_rows = true;
  given_up_ = 0;
  co_await executor_->prepare(run);
  if (has_timer()) co_await supervisor.start_totals(run);  // the ticks so far were for no payment
  began_at_ = trial_unix_time();
  if (run.index <= history.fault_free_runs) co_return;
  const Run& before = history.runs[run.index - 1];
  if (unfinished_work(history, before, true) > 0) co_return;
  for (const Job& job : before.jobs) recorder.close(job);
}

Task<> CronSource::send(Run& run, const Wave& wave) {
  for (Job* const job : jobs_of(run, wave.messages)) job->is_withheld = job->attempts == 0;
  // If the program repeats its work as time passes, it could seem to recover from a loss.
  if (run.idle_time > Millis(0) && run.jobs.front().is_settled) co_await execute(run);
  const bool has_passed_second_run = repeats_finished_job(history, run) &&
                                     wave.messages.front().payment > 1 &&
                                     !repeats_first_payment(history, run);
  const std::vector<std::vector<Message>> groups = groups_of(wave);
  for (const std::vector<Message>& group : groups) {
    if (!loop.is_ok() || run.is_stuck) break;
    co_await executor_->prepare(run);
    due_ = jobs_of(run, group);
    for (Job* const job : due_) {
      if (std::exchange(job->is_withheld, false)) co_await make_due(run, *job);
    }
    if (run.index < history.fault_free_runs) {
      co_await learn_from_execution(run);
    } else if (misses_a_run(run) && due_.front()->number == 1) {
      co_await miss_execution(run);
    } else if (has_more_runs(run) && due_.front()->number == 1) {
      co_await execute_until_done(run);
      co_await execute_in_periods(run, kLaterPeriods);
      co_await close_first_payment(run);
    } else if (run.idle_time > Millis(0) && traits.further.has_period && !on_time_) {
      co_await learn_from_periods(run);
    } else if (has_timer() && traits.has_recurring_work) {
      co_await execute_recurring_tick(run);
    } else {
      co_await execute_until_done(run);
    }
  }
  if (has_passed_second_run && repeats_first_payment(history, run))
    traits.notes.emplace(
        "Even without a fault, the run for payment 2 repeated the work for payment 1. If your job "
        "rightly does so in each period, as with daily interest, let --setup also delete the "
        "earlier payments. Otherwise, make the job select only the work that is due.");
}

const SourceKind Cron::kKind{
    .sender = {"scheduler", "the scheduler", kCronPoints},
    .selector = kOptions.front(),
    .support = &kSupport.front(),
    .options = kOptions,
    .board_part = "queue",
    .board_protocol = "amqp",
    .accepted = "finished",
    .not_tested = "runs on two machines, and two due payments of one customer",
    .advice_on_loss =
        "Mark work as done only after it has succeeded, or in the same transaction. Let each claim expire.",
    .advice_on_error = "Leave the work due after an error, so that the next run takes it.",
    .payload = R"({"id": "{id}"})",
    .make = make_source<CronSource>,
    .retry_window = "Each later run can find the payment again.",
    .obstacle_to_copies = "the copies could share the lock of a scheduled job",
    .check_options = check_period};

}  // namespace ackboard::trial
