// A trial with the real planner, stages, driver and checker, whose consumer is a script and whose clock is
// fake.
#pragma once

#include <limits>

#include "try/core/judge/checker.hpp"
#include "try/core/plan/planner.hpp"
#include "try/drive/driver.hpp"
#include "try/drive/stages.hpp"
#include "try/live/referee.hpp"
#include "try/services/mock/known_apis.hpp"

namespace ackboard::trial {

// It is its own source: a queue that delivers one message at a time, and retries it every 500 ms.
class ScriptedTrial : public Source {
 public:
  // Returns whether the consumer acknowledges the message.
  using Script = Task<bool> (*)(ScriptedTrial&, Job&, Form);

  explicit ScriptedTrial(Script script) : script_(script) {
    injector_.set_source(*this);
    FurtherFaults& can = history.traits.further;
    can.republishes = can.batches = can.sends_unreadable = true;
    can.redelivers = can.gets_sigterm = false;
  }

  TrialAnswer run() {
    loop.spawn(run_all());
    loop.run_with_fake_clock();
    TrialAnswer answer = check_history(options, history);
    answer.faults = answer.rows.size() + answer.pairs.size();
    add_untested(options, history, answer);
    return answer;
  }

  // Sends a request with an idempotency key. Returns the status, or 0 if there is no response.
  Task<int> post(Job& job, const char* path = "/v1/charges") {
    const auto connection = std::make_shared<Connection>(loop, process());
    const Sight sight{MomentKind::requested, path, "{id}"};
    bool may_pass = co_await injector_.at(sight.kind, &job, connection, &sight);
    if (may_pass && connection->error == nullptr) {
      job.charges[path].resize(1);
      may_pass = co_await injector_.at(MomentKind::charged, &job, connection);
    }
    const ServiceError* const error = connection->error;
    if (!may_pass || error == nullptr) co_return may_pass ? 200 : 0;
    co_return error->status != 0 ? error->status : default_api().rules.errors.at(error->kind).status.value();
  }

  Task<bool> reach(MomentKind point, Job& job) {
    return injector_.at(point, &job, std::make_shared<Connection>(loop, process()));
  }
  [[nodiscard]] ConsumerPointer process() const { return supervisor_.current(); }
  [[nodiscard]] const SourceContext& context() const { return context_; }

  TrialOptions options = queue_options();
  Loop loop;
  Recorder recorder{loop};
  History& history = recorder.history;
  bool memory = false;         // for the script; a new process clears it
  bool keeps_process = false;  // a run may take over the process of the run before

 private:
  static TrialOptions queue_options() {
    TrialOptions queue;
    queue.settings["queue"] = "payments";
    queue.tries_many_at_once = false;
    queue.watch = Timeouts::kWatch;
    return queue;
  }

  void attach(const ConsumerPointer& /*consumer*/) override {}
  Task<> redeliver(Job& /*job*/, ConsumerPointer /*paused*/) override { co_return; }

  Task<> open(Run& run) override {
    if (run.is_reused) {
      process()->run = &run;
    } else {
      start_process(run);
    }
    co_return;
  }

  void start_process(Run& run) {
    const auto consumer = std::make_shared<Consumer>();
    consumer->run = &run;
    consumer->group = std::numeric_limits<pid_t>::max();  // above any real process ID
    supervisor_.set_current(consumer);
    memory = false;
  }

  Task<> attempt(Job& job, Form form) {
    ++job.attempts;
    bool goes_on = co_await reach(MomentKind::delivered, job);
    job.is_out = goes_on;
    if (goes_on) goes_on = co_await script_(*this, job, form);
    const Run& run = recorder.run_of(job);
    job.is_out = loop.since(job.last_seen_at) >= Timeouts::kLease;  // the script stands for a hang
    if (!goes_on && !job.is_out && run.has_hopeless_job() && !job.first_rejected_at)
      job.first_rejected_at = loop.now();
    if (goes_on) goes_on = co_await reach(MomentKind::acknowledged, job);
    job.is_settled = goes_on;
    job.settled_at = loop.now();
    if (goes_on) co_await reach(MomentKind::settled, job);
    if (!goes_on) co_await loop.sleep(Timeouts::kSlowAttempt);
  }

  Task<> send(Run& run, const Wave& wave) override {
    for (const Message& message : wave.messages) {
      Job& job = run.job_of(message);
      job.is_settled = false;
      for (Referee referee(context_, run); !job.is_settled && referee.goes_on();) {
        co_await attempt(job, message.form);
        if (process()->is_dead) start_process(run);
        referee.gives_up(process(), {"it rejected " + job.name(), Timeouts::kLease - Millis(1)});
      }
    }
  }

  Task<> run_all() {
    const FaultSchedule no_faults{workload_of(WorkloadKind::plain, options.jobs_per_run())};
    co_await driver_.execute(recorder.start_run(no_faults));
    history.baseline = baseline_of(options, history);
    co_await stages_.run_all();
  }

  Task<> execute(const FaultSchedule& schedule, bool may_reuse) {
    const Run& last = history.runs.back();
    const bool reuses = keeps_process && may_reuse && !last.is_baseline() && last.end == RunEnd::finished &&
                        !process()->is_dead;
    Run& run = recorder.start_run(schedule);
    run.is_reused = reuses;
    co_await driver_.execute(run);
  }

  Script script_;
  ProcessGuard guard_;
  TrialContext shared_{options, loop, recorder};
  Supervisor supervisor_{shared_, guard_,
                         [](const ConsumerPointer&) { throw std::logic_error("a script needs no process"); }};
  Waiter waiter_{shared_, supervisor_};
  EffectProbe probe_{shared_, supervisor_};
  Injector injector_{shared_, supervisor_, waiter_, probe_};
  Ports ports_{shared_};
  SourceContext context_{{shared_, injector_, ports_, guard_.folder()}, supervisor_, waiter_};
  LateWork late_work_{context_};
  LateRows late_rows_{context_, false};
  Driver driver_{context_, *this, late_work_, late_rows_};
  Stages stages_{context_, late_work_, [this](const FaultSchedule& schedule, bool may_reuse) {
                   return execute(schedule, may_reuse);
                 }};
};

}  // namespace ackboard::trial
