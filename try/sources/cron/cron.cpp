// One execution of the program stands for a delivery, and the next one for its redelivery. The exit status
// acknowledges nothing, so only the effects show whether work is left. Messages call an execution a run.
#include "try/sources/cron/cron.hpp"

#include <sys/wait.h>

#include "try/core/compare/runs.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/end_state.hpp"
#include "try/core/judge/findings.hpp"
#include "try/core/judge/leases.hpp"
#include "try/core/judge/recovery.hpp"
#include "try/core/judge/scheduled_work.hpp"
#include "try/core/net/trial_time.hpp"
#include "try/live/option_values.hpp"
#include "try/live/referee.hpp"
#include "try/services/sql/script_command.hpp"
#include "try/sources/cron/other_work.hpp"
#include "try/sources/cron/period_result.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array kCronPoints{
    InjectionPoint{MomentKind::delivered, PointFaults::none, "at the start", "when it started for {}",
                   "A run starts for {}", "run for {}", true},
    InjectionPoint{MomentKind::acknowledged, PointFaults::none, "at the exit", "when it exited after {}",
                   "The run for {} ends", "exit"},
    InjectionPoint{MomentKind::settled, PointFaults::none, "after the exit", "after it had exited for {}"}};

constexpr Millis kShortestCronInterval{60'000}, kLongestSkippedExecution{600'000};
constexpr std::size_t kMostStepsOfOnePayment = 500;
constexpr int kLaterPeriods = 3;

std::string exit_text(const Consumer& consumer) {
  const int status = consumer.wait_status;
  return WIFEXITED(status) ? "status " + std::to_string(WEXITSTATUS(status))
                           : "signal " + std::to_string(WTERMSIG(status));
}

bool repeats_first_payment(const History& history, const Run& run) {
  const RunFinding finding = judge_end_state(history, run).finding;
  return finding.outcome == Outcome::twice && std::ranges::count(finding.jobs, 1U) > 0;
}

class CronSource : public Source, private SourceContext {
 public:
  explicit CronSource(const SourceContext& context) : SourceContext(context) {
    traits.further.runs_again = traits.further.batches = traits.further.adds_work = true;
    if (const std::string error = period_option(options).error; !error.empty()) loop.refuse(error);
    traits.further.has_period = period_ > Millis(0);
    if (!traits.further.has_period)
      traits.immediate_rerun =
          "Ackboard started the run after a fault at once. If your scheduler waits for the next period, add "
          "that, as in --every 1d.";
    if (!traits.further.has_period)
      traits.gaps.emplace("a missed run, and keys that contain the date (add --every)");
    if (options.setting("setup").empty())
      loop.refuse("--cron needs --setup, with SQL or a command that makes payment {id} due");
    for (const std::string option : {"payload", "event", "older", "headers", "worker", "ready", "start"}) {
      if (!options.setting(option).empty()) loop.refuse("--" + option + " does not apply to --cron");
    }
    if (options.replicas == 1) traits.gaps.emplace("overlapping runs (remove --replicas 1)");
  }

  void attach(const ConsumerPointer& /*consumer*/) override {}

  // The program may rightly return to a finished payment when days have been skipped for another one.
  Task<> open(Run& run) override {
    run.awaits_rows = true;
    given_up_ = 0;
    began_at_ = trial_unix_time();
    if (run.index <= history.fault_free_runs) co_return;
    const Run& before = history.runs[run.index - 1];
    if (unfinished_work(history, before, true) > 0) co_return;
    for (const Job& job : before.jobs) recorder.close(job);
  }

  Task<> send(Run& run, const Wave& wave) override {
    for (Job* const job : jobs_of(run, wave.messages)) job->is_withheld = job->attempts == 0;
    // If the program repeats its work as time passes, it could seem to recover from a loss.
    if (run.idle_time > Millis(0) && run.jobs.front().is_settled) co_await execute(run);
    const bool has_passed_second_run = repeats_finished_job(history, run) &&
                                       wave.messages.front().payment > 1 &&
                                       !repeats_first_payment(history, run);
    const std::vector<std::vector<Message>> groups = groups_of(wave);
    for (const std::vector<Message>& group : groups) {
      if (!loop.is_ok() || run.is_stuck) break;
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
      } else {
        co_await execute_until_done(run);
      }
    }
    if (has_passed_second_run && repeats_first_payment(history, run))
      loop.fail(TrialEnd::guest_failed,
                "even without a fault, the run for payment 2 repeated the work for payment 1. If your job "
                "rightly does so in each period, as with daily interest, let --setup also delete the "
                "earlier payments. Otherwise, make the job select only the work that is due.");
  }

  // An execution that finds the lock must not release it, which only one more execution shows.
  Task<> redeliver(Job& job, ConsumerPointer /*paused*/) override {
    Run& run = recorder.run_of(job);
    const std::uint32_t current = run.last_delivered;
    for (int left = 2; left > 0 && loop.is_ok(); --left) {
      co_await report(MomentKind::delivered, job, "");
      const ConsumerPointer other = launch_program(run);
      if (!other) break;
      const auto before = job.seen_of_copy;
      const Condition polls = [&] { return is_copy_in_loop(history, job, before); };
      const Rest rest = co_await waiter.until_idle(other, waiter.blocked_window(),
                                                   Timeouts::kIdleLimit + 4 * longest_, polls);
      if (rest == Rest::timed_out && job.seen_of_copy == before && activity_of(other->group).is_running)
        run.has_lost_replica = true;
      if (!other->is_dead) break;
      co_await report(MomentKind::acknowledged, job, " with " + exit_text(*other));
    }
    run.last_delivered = current;
  }

  // A --setup that has to wait for the paused execution could only end at a later point.
  Task<> add_work(Job& job) override {
    Run& run = recorder.run_of(job);
    run.is_stalled = true;
    const Snapshot now = co_await supervisor.stores.read();
    const std::string script = setup_script(options, job, folder);
    bool is_due = now.unread == supervisor.stores.at_start().unread;
    if (is_due)
      is_due = co_await supervisor.set_up_within_run(script, true, Timeouts::kSlowPoll + 3 * longest_setup_);
    run.is_stalled = false;
    loop.notify();
    if (!is_due) {
      run.gap = "new work at some steps (--setup failed there, or waited for a lock of the run)";
      co_return;
    }
    job.is_withheld = false;
    job.is_out = true;
    ++job.attempts;
    due_.push_back(&job);
  }

  void note_step(const Job& job) override {
    Run& run = recorder.run_of(job);
    // So many steps are probably for old rows, and recording them would only slow the execution.
    if (may_meet_old_work(run) && run.moments.size() > kMostStepsOfOnePayment) recorder.close(job);
    if (job.is_out) run.last_delivered = job.number;
    if (run.is_baseline() && job.number == 1 && supervisor.current())
      waiter.skipper.check_clock_of(*supervisor.current());
  }

 private:
  // Many programs create their tables when they start, so one runs if the first --setup fails. That may have
  // left rows, so the trial then begins again with new IDs.
  Task<> set_up(Run& run, const Job& job) {
    const std::string script = setup_script(options, job, folder);
    const bool is_set_up = co_await supervisor.set_up_within_run(
        script, run.is_baseline() && job.number == 1 && supervisor.may_lack_tables);
    if (is_set_up || !launch_program(run)) co_return;
    co_await until_all_exit(run);
    co_await waiter.retire_all();
    supervisor.may_lack_tables = options.interrupted();
    loop.fail(TrialEnd::interrupted);
  }

  // A --setup that resets the earlier payments cannot make two of them due.
  Task<> make_due(Run& run, const Job& job) {
    const StoreWatch& stores = supervisor.stores;
    const Snapshot before = stores.at_start();
    const Elapsed start = loop.now();
    co_await set_up(run, job);
    if (!run.is_baseline()) co_return;
    longest_setup_ = std::max(longest_setup_, loop.since(start));
    const StoreDifference changes(before, stores.at_start(), stores.known_ids());
    other_work_.learn(changes);
    if (job.number != 2) co_return;
    const auto names_first = [&](const auto& cell) {
      return find_id(cell.second, [&](JobId id) { return id == run.jobs.front().id; }).has_value();
    };
    for (const RowChange& each : changes.rows) {
      if (each.owner == 0 && changes_again(each, run.stores.rows)) {
        traits.further.adds_work = false;
        traits.gaps.emplace("new work during a run (--setup resets a record of the last run)");
      }
      if (std::ranges::none_of(each.before, names_first)) continue;
      traits.further.batches = false;
      traits.gaps.emplace("two payments due in one run (--setup changes the earlier payment)");
    }
  }

  ConsumerPointer launch_program(Run& run) {
    ConsumerPointer consumer = loop.is_ok() ? supervisor.start(run) : nullptr;
    if (!consumer) return nullptr;
    consumer->is_retired = true;
    consumer->last_job = due_.front();
    supervisor.end_start(*consumer);
    return consumer;
  }

  // No process exists before a start or after an exit.
  Task<> report(MomentKind point, Job& job, std::string detail) {
    const auto nobody = std::make_shared<Consumer>();
    nobody->run = &recorder.run_of(job);
    nobody->start.is_over = true;
    const auto connection = std::make_shared<Connection>(loop, nobody);
    co_await injector.at(point, &job, connection, nullptr, detail);
  }

  // Returns null unless the execution, and any that overlaps it, has ended in time.
  Task<ConsumerPointer> execute(Run& run) {
    const bool may_meet_others = traits.further.has_period && run.skipped > Elapsed(0);
    Snapshot before;
    if (may_meet_others) before = co_await supervisor.stores.read();
    run.last_delivered = due_.front()->number;
    for (Job* const job : due_) {
      ++job->attempts;
      job->is_out = true;
      job->is_settled = false;
      co_await report(MomentKind::delivered, *job, "");
    }
    const ConsumerPointer consumer = launch_program(run);
    if (!consumer) co_return nullptr;
    supervisor.set_current(consumer);
    bool has_ended = co_await until_all_exit(run);
    if (!has_ended && may_meet_old_work(run)) has_ended = co_await until_old_work_ends(run);
    if (!has_ended) recorder.trace(run, "The run does not end, so Ackboard kills it.");
    for (const ConsumerPointer& each : supervisor.all()) supervisor.kill(*each);
    co_await waiter.retire_all();
    supervisor.set_current(consumer);
    for (Job* const job : due_) {
      job->is_out = false;
      job->is_settled = true;
      co_await report(MomentKind::acknowledged, *job, " with " + exit_text(*consumer));
      co_await report(MomentKind::settled, *job, "");
      job->settled_at = job->last_seen_at;
    }
    has_met_others_ = false;
    if (may_meet_others) {
      const StoreDifference changes = co_await changes_since(before);
      has_met_others_ = other_work_.excuse(changes, recorder, run);
    }
    co_await supervisor.count_effects(true);
    co_return has_ended ? consumer : nullptr;
  }

  // Moves `last` on to the present.
  Task<StoreDifference> changes_since(Snapshot& last) {
    const Snapshot before = last;
    last = co_await supervisor.stores.read();
    co_return StoreDifference(before, last, supervisor.stores.known_ids());
  }

  [[nodiscard]] bool may_meet_old_work(const Run& run) const {
    return supervisor.may_have_old_work && run.is_baseline() && due_.front()->number == 1;
  }

  // The first execution gets more time for as long as it works through old rows.
  Task<bool> until_old_work_ends(Run& run) {
    constexpr int kMostLimits = 20;
    Snapshot last = supervisor.stores.at_start();
    for (int limits = 1; limits < kMostLimits && loop.is_ok(); ++limits) {
      const StoreDifference changes = co_await changes_since(last);
      if (!other_work_.shows_in(changes) &&
          !(recorder.is_closed(due_.front()->id) && changes.rows.size() > 1))
        break;
      const bool has_ended = co_await until_all_exit(run);
      if (has_ended) co_return true;
    }
    co_return false;
  }

  // If the first execution also found rows that were due before the trial, more executions finish them, and
  // the trial begins again. The program may take only some at a time, and the payment last.
  Task<> finish_old_work(Run& run) {
    constexpr int kMostExecutions = 500, kMostWithoutSign = 20;
    const Job& job = *due_.front();
    Snapshot last = supervisor.stores.at_start();
    StoreDifference changes = co_await changes_since(last);
    other_work_.learn(changes);
    bool has_had_turn = has_own_effect(history, job) && (changes.names(job) || traits.charges_name_jobs);
    const auto goes_on = [&](int executions) {
      return (other_work_.shows_in(changes) && (executions < kMostWithoutSign || changes.uses_up_rows())) ||
             (!has_had_turn && !changes.rows.empty() && executions < kMostWithoutSign);
    };
    if (!supervisor.may_have_old_work ||
        (!goes_on(0) && traits.charges_name_jobs && !recorder.is_closed(job.id)))
      co_return;
    recorder.close(job);
    std::vector<RowChange> earlier;
    for (int executions = 0; goes_on(executions) && loop.is_ok(); ++executions) {
      if (executions == kMostExecutions)
        co_return loop.refuse(
            "after " + std::to_string(executions) +
            " runs, your job was still working on rows from before the trial. Seed fewer due rows");
      earlier = changes.rows;
      const ConsumerPointer ended = co_await execute(run);
      changes = co_await changes_since(last);
      other_work_.learn(changes);
      if (!ended || changes.only_rewrites(earlier) ||
          (changes.names(job) && std::exchange(has_had_turn, true)))
        break;
    }
    supervisor.may_have_old_work = !loop.is_ok();
    loop.fail(TrialEnd::interrupted);
  }

  // An execution that takes longer than usual may be sleeping before a retry.
  Task<bool> until_all_exit(Run& run) {
    const Millis usual = Timeouts::kSlowPoll + 2 * longest_;
    const Millis most = run.index < history.fault_free_runs
                            ? supervisor.start_limit
                            : std::max(Timeouts::kLease, options.wait) + 2 * usual;
    Patience wait = waiter.patience(run);
    for (Elapsed since = loop.now();
         run.is_duplicating || !std::ranges::all_of(supervisor.all(), &Consumer::is_dead);) {
      if (run.is_duplicating || run.is_stalled) since = loop.now();
      if (!loop.is_ok() || run.is_stuck || loop.since(since) > most ||
          wait.elapsed() > most + kLongestSkippedExecution)
        co_return false;
      if (loop.since(since) < usual) {
        co_await loop.changed();
      } else {
        co_await wait.step(Timeouts::kFastPoll, most + kLongestSkippedExecution);
      }
    }
    co_return true;
  }

  // What one execution does is the standard. The payment is then closed, so that a program which repeats its
  // work in every execution fails at a fault, and does not spoil the standard.
  Task<> learn_from_execution(Run& run) {
    const Elapsed start = loop.now();
    const ConsumerPointer consumer = co_await execute(run);
    longest_ = std::max(longest_, loop.since(start));
    Referee referee(*this, run);
    if (!consumer && run.moments.size() > kMostStepsOfOnePayment)
      co_return referee.stop(RunEnd::progress_deadline, "its run was still working after " +
                                                            recovery_text(longest_) +
                                                            ". Seed fewer due rows, or raise --startup");
    if (!consumer)
      co_return referee.stop(RunEnd::progress_deadline,
                             "it did not exit within " + recovery_text(supervisor.start_limit) +
                                 " (--startup). Give --cron the command for one run, not its scheduler");
    if (consumer->wait_status != 0)
      co_return referee.stop(RunEnd::exit_limit, "it ended with " + exit_text(*consumer));
    const Job& job = *due_.front();
    if (run.is_baseline() && job.number == 1) co_await finish_old_work(run);
    if (!loop.is_ok()) co_return;
    const bool has_nothing =
        !has_own_effect(history, job) && !has_effect(options, history, job) && run.totals.empty();
    if (has_nothing || is_passed_over(history, job))
      co_return referee.stop(RunEnd::incomplete,
                             "its run did nothing for " + job.name() +
                                 ". Check that --setup makes the payment due, and that "
                                 "no lock or record of an earlier run stops this one. If your job runs only "
                                 "once a day, let --setup delete that record");
    if (!traits.further.has_period && has_dated_key(job))
      traits.assumptions["late run:key"] = {
          "a failed run is repeated before the date in its idempotency key changes",
          "Add the job's period, as in --every 1d, or keep the current date out of the key."};
    if (!traits.charges_name_jobs) {
      traits.gaps.emplace("two payments due in one run (a mail or request names no payment)");
      traits.notes.emplace(
          "A mail or request names no payment, so it counts for the due one. If it is a report or a "
          "heartbeat that each run sends, it looks like a duplicate: switch it off for the trial.");
    }
    co_await supervisor.stores.keep_changes();
    recorder.close(job);
  }

  // Each execution with a fault is followed by another one.
  Task<> execute_past_faults(Run& run) {
    for (bool is_hit = true; is_hit && loop.is_ok();) {
      const std::size_t hits = run.hits;
      const ConsumerPointer ended = co_await execute(run);
      is_hit = run.hits > hits;
      is_slow_ = !ended;
      if (is_hit && !ended && loop.is_ok())
        traits.doubts["after a fault, a run did not end until Ackboard killed it"] =
            "Exit after an error, and close open connections. If the run only waits for a retry, raise "
            "--wait.";
      if (is_hit && has_unrecorded_charge(run)) co_return co_await retry_charge_next_period(run);
      if (is_hit && keeps_period()) co_await skip_period(run);
    }
    // Older work must not remain for the next payment, whose steps it would shift.
    constexpr int kMostExecutions = 20;
    for (int left = kMostExecutions; left > 0 && has_met_others_ && run.has_hit() && loop.is_ok(); --left)
      co_await execute(run);
  }

  // A correct job may store times in 32 bits, so the skips stop a year before those end.
  bool keeps_period() {
    constexpr std::time_t kStartOf2037 = 2'114'380'800;
    if (!traits.further.has_period || traits.has_recurring_work) return false;
    if (trial_unix_time() < kStartOf2037 || skipped_time < std::chrono::years(1)) return true;
    traits.gaps.emplace(
        "the period after the last faults (the trial's clock had reached 2037; use --jobs 1 or --quick)");
    return false;
  }

  // Whether a crash has left recurring work with nothing but a charge.
  [[nodiscard]] bool has_unrecorded_charge(const Run& run) const {
    const Job& job = run.jobs.front();
    return traits.has_recurring_work && run.faults.size() == 1 && run.makes(Move::kill) &&
           run.faults.front().moment.kind == MomentKind::charged && due_.front() == &job &&
           std::ranges::count(run.stores.rows, job.id, &RowChange::owner) == 0 &&
           unfinished_work(history, run, true) > 0;
  }

  // A second charge is surely a duplicate only if the stores show the work of one period.
  Task<> retry_charge_next_period(Run& run) {
    co_await skip_period(run);
    co_await execute(run);
    if (!judge_end_state(history, run).differences.empty()) {
      run.gap = "a kill after the charge (the next period's work hides its result; remove --every)";
      co_return co_await leave_unjudged(run);
    }
    co_await close_first_payment(run);
  }

  // What later executions do for it does not count.
  Task<> close_first_payment(Run& run) {
    co_await supervisor.stores.keep_changes();
    recorder.close(run.jobs.front());
  }

  Task<> skip_period(Run& run) {
    recorder.trace(run, "The next run comes " + recovery_text(period_) + " later.");
    co_await waiter.idle_for(run, period_);
  }

  // Returns in how many of these periods the first payment got a mail, a request or a row.
  Task<int> execute_in_periods(Run& run, int periods) {
    int busy_periods = 0;
    co_await supervisor.stores.update();
    for (; periods > 0 && loop.is_ok(); --periods) {
      const std::size_t before = additions_of(run);
      co_await skip_period(run);
      co_await execute(run);
      co_await supervisor.stores.update();
      if (additions_of(run) > before) ++busy_periods;
    }
    co_return busy_periods;
  }

  // Recurring work comes again at regular times, and a repeat that is a bug need not. Within a day, work may
  // recur at midnight.
  Task<> learn_from_periods(Run& run) {
    co_await execute_until_done(run);
    const int busy_periods = co_await execute_in_periods(run, kLaterPeriods);
    on_time_.emplace(history, run, began_at_);
    if (busy_periods != 1 || period_ < std::chrono::days(1) ||
        std::ranges::none_of(damaging_deviations(history, run),
                             [](const Deviation& each) { return each.is_copy && each.column.empty(); }))
      co_return;
    const int further_periods = co_await execute_in_periods(run, kLaterPeriods);
    traits.further.repeats_later = further_periods == 0;
  }

  // The payment must end as it does after the same periods without a missed run.
  Task<> miss_execution(Run& run) {
    const bool recurs = traits.has_recurring_work && !traits.further.repeats_later;
    co_await skip_period(run);
    if (recurs) co_await execute(run);
    if (recurs && repeats_mail_at_once(history, run.jobs.front()))
      co_return co_await close_first_payment(run);
    const bool has_recurred = recurs && !is_passed_over(history, run.jobs.front());
    if (has_recurred) {
      co_await execute_in_periods(run, kLaterPeriods - 1);
    } else {
      co_await execute_until_done(run);
      co_await supervisor.stores.update();
    }
    if (on_time_)
      PeriodResult(history, run, began_at_).ask_about(*on_time_, period_, has_recurred, traits.assumptions);
    if (has_recurred) co_await leave_unjudged(run);
  }

  // Only the later payments of this run will count.
  Task<> leave_unjudged(Run& run) {
    for (Job& job : run.jobs) {
      job.is_withheld = true;
      if (job.attempts > 0 || (job.number == 2 && run.makes(Move::add_work))) recorder.close(job);
    }
    run.stores.late_payments = 0;
    co_await supervisor.start_totals(run);
  }

  // The pauses between executions grow until the work is done, because a lock or a claim may expire.
  Task<> execute_until_done(Run& run) {
    const std::size_t hits = run.hits;
    const bool has_given_up = given_up_ > 0, is_first = due_.front()->number == 1;
    co_await execute_past_faults(run);
    // The --setup that failed may have made a part of its changes.
    if (run.makes(Move::add_work) && is_first && !run.gap.empty()) co_return co_await leave_unjudged(run);
    const bool is_unharmed = run.hits == hits && !(is_first && misses_a_run(run));
    const Patience wait = waiter.patience(run);
    const auto is_unfinished = [&] { return unfinished_work(history, run, wait.skips()) > given_up_; };
    // The program may take only some of the due work at a time.
    if ((run.hits == hits || run.makes(Move::add_work)) && is_unfinished() && !is_slow_)
      co_await execute_past_faults(run);
    const Millis limit = has_given_up                                ? Millis(0)
                         : wait.skips()                              ? waiter.skipper.horizon()
                         : why_work_may_return(history, run).empty() ? options.wait
                                                                     : real_patience_;
    const auto first_try = [&](Millis waited) {
      return wait.skips() ? std::max(first_pause_, 2 * waited) : Timeouts::kShortestLease;
    };
    Millis waited = keeps_period() && !is_unharmed ? period_ : Millis(0), next = first_try(waited);
    while (loop.is_ok() && !run.is_stuck && waited < limit && is_unfinished()) {
      Millis pause = (is_slow_ ? limit : std::min(next, limit)) - waited;
      if (keeps_period()) pause = std::max(period_, pause - pause % period_);
      co_await waiter.idle_for(run, pause);
      waited += pause;
      next *= waiter.skipper.has_verdict ? 16 : 2;
      const std::size_t earlier_hits = run.hits;
      co_await execute_past_faults(run);
      if (wait.skips() && !is_unfinished()) first_pause_ = waited;
      if (run.hits == earlier_hits) continue;
      // The fault may have left a new lock, so the horizon counts from here.
      waited = keeps_period() ? period_ : Millis(0);
      next = first_try(waited);
    }
    given_up_ = unfinished_work(history, run, wait.skips());
    record_losses(run, wait, is_unharmed);
  }

  void record_losses(Run& run, const Patience& wait, bool is_unharmed) {
    for (Job& job : run.jobs) {
      const bool was_lost = !std::exchange(job.missed, missing_effects(history, job)).empty();
      if (was_lost && job.missed.empty())
        traits.doubts["work that a fault left undone was finished only after the next --setup"] =
            "Do not let --setup remove a lock. If your job resumes only when new work is due, treat this as "
            "a failure. If it resumes in its next period, let Ackboard skip that far (--horizon).";
    }
    if (unfinished_work(history, run, false) == 0) return;
    if (wait.skips()) run.horizon = waiter.skipper.horizon();
    run.waited = loop.since(run.start);
    const std::string& delay = run.jobs.front().delay = why_work_may_return(history, run);
    if (!delay.empty()) real_patience_ = std::max(Timeouts::kUnknownRelay, options.wait);
    const auto has_nothing = [&](const Job* job) { return is_passed_over(history, *job); };
    if (is_unharmed && std::ranges::all_of(due_, has_nothing))
      Referee(*this, run).stop(RunEnd::locked_out, lockout_text(history, run));
  }

  const Millis period_ = period_option(options).time.value_or(Millis(0));
  std::time_t began_at_ = 0;             // of the current run
  std::optional<PeriodResult> on_time_;  // of a payment for which no run was missed
  OtherWork other_work_;
  bool has_met_others_ = false;  // the last execution also did such work
  Millis longest_setup_{0};
  std::vector<Job*> due_;
  std::size_t given_up_ = 0;  // the unfinished work of this run for which the wait has ended
  bool is_slow_ = false;      // the last execution did not end by itself
  Millis longest_{0};         // of an execution without faults
  Millis first_pause_ = kShortestCronInterval, real_patience_ = std::max(Timeouts::kLease, options.wait);
};

}  // namespace

const SourceKind Cron::kKind{
    .sender = {"scheduler", "the scheduler", kCronPoints},
    .selector = kOptions.front(),
    .board_part = "queue",
    .board_protocol = "amqp",
    .accepted = "finished",
    .not_tested = "a run that outlasts its lock, runs on two machines, and two due payments of one customer",
    .advice_on_loss =
        "Mark work as done only after it has succeeded, or in the same transaction. Let each claim expire.",
    .advice_on_error = "Leave the work due after an error, so that the next run takes it.",
    .payload = R"({"id": "{id}"})",
    .make = make_source<CronSource>,
    .retry_window = "Each later run can find the payment again."};

}  // namespace ackboard::trial
