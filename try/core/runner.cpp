// Connects the parts of a trial, and executes what the planner asks for, one run at a time.
#include "try/core/checker.hpp"
#include "try/core/late_work.hpp"
#include "try/core/planner.hpp"
#include "try/kinds.hpp"

namespace ackboard::trial {
namespace {

class Runner {
 public:
  Runner(const TrialOptions& options, const std::string& privileged_program)
      : options_(options), source_(source_of(options).make(context_)) {
    history_.traits.privileged_program = privileged_program;
    injector_.set_source(*source_);
    for (const ServiceKind* const kind : Services::all()) {
      if (auto service = kind->make(context_)) services_.push_back(std::move(service));
    }
  }

  TrialAnswer execute(History* record) {
    try {
      if (loop_.is_ok()) {
        loop_.spawn(supervisor_.watch_exits());
        loop_.spawn(watch_interrupts());
        loop_.spawn(run_all());
        loop_.io().run();
      }
    } catch (const std::exception& error) {
      loop_.fail(TrialEnd::harness_fault, std::string("internal error: ") + error.what());
    }
    TrialAnswer answer = check_history(options_, history_);
    static_cast<Ending&>(answer) = loop_.ending();
    answer.faults = planned_;
    if (record != nullptr) *record = history_;
    return answer;
  }

  [[nodiscard]] const std::string& privileged_program() const { return history_.traits.privileged_program; }

 private:
  void attach(const ConsumerPointer& consumer) {
    source_->attach(consumer);
    for (const auto& service : services_) service->attach(consumer);
    ports_.check_names();
  }

  void abort(TrialEnd end) {
    loop_.fail(end);
    for (const ConsumerPointer& consumer : supervisor_.all()) supervisor_.kill(*consumer);
  }

  Task<> watch_interrupts() {
    while (!options_.interrupted()) {
      co_await loop_.sleep(Timeouts::kPoll);
      if (supervisor_.current() && waiter_.is_over_budget(Timeouts::kBudgetGrace))
        abort(TrialEnd::budget_ended);
    }
    abort(TrialEnd::interrupted);
    co_await loop_.sleep(Timeouts::kInterruptGrace);
    loop_.io().stop();
  }

  Task<> run_all() {
    co_await source_->start();
    if (loop_.is_ok()) co_await run_baseline();
    if (loop_.is_ok()) co_await run_stages();
    co_await source_->finish();
    loop_.io().stop();
  }

  // The consumer's response to the delivery that failed, and the options that may help.
  [[nodiscard]] std::string baseline_hints(const Run& run) const {
    constexpr std::size_t kMostBytes = 300;
    std::string response = run.response.substr(0, kMostBytes), hints = source_->hint();
    std::ranges::replace_if(
        response, [](char each) { return each == '\n' || each == '\r'; }, ' ');
    for (const auto& service : services_) hints += service->hint();
    if (!hints.empty() && !hints.starts_with(' ')) hints.insert(0, " ");
    const bool has_job = run.jobs.front().seen.contains(MomentKind::delivered);
    return (response.empty()
                ? ""
                : " Its response was: " + response + (run.response.size() > kMostBytes ? "..." : ".")) +
           hints +
           (has_job ? kWhatToTry
                    : " If it reads its port or an address from another variable, set that with --env.");
  }

  void reject_consumer(const std::string& error) {
    if (!error.empty()) loop_.fail(TrialEnd::guest_failed, error, supervisor_.last_output());
  }

  Task<> run_baseline() {
    const FaultSchedule no_faults{{}, options_.jobs_per_run()};
    co_await run_schedule(no_faults);
    const Run& run = history_.fault_free();
    Millis& after_ack = history_.traits.work_after_ack;
    for (const Job& job : run.jobs) after_ack = std::max(after_ack, job.work_after_ack());
    for (const auto& service : services_) {
      if (run.exits > 0 && service->is_bypassed())
        reject_consumer(service->baseline_error() + " It also exited without a fault.");
    }
    if (run.is_stuck || run.exits > 0)
      reject_consumer("your consumer fails even without a fault: " + run.trouble + "." + baseline_hints(run));
    for (const auto& service : services_) reject_consumer(service->baseline_error());
    if (!loop_.is_ok()) co_return;
    co_await supervisor_.count_effects();
    history_.baseline = baseline_of(options_, run);
    reject_consumer(baseline_error(history_));
    co_await probe_.finish();
    if (history_.traits.auto_ack) history_.traits.further.redelivers = false;
  }

  Task<> run_stages() {
    for (const Stage stage : kStages) {
      const Plan plan = plan_stage(stage, options_, history_);
      if (!plan.error.empty()) co_return loop_.fail(TrialEnd::bad_input, plan.error, "", plan.nearest);
      const bool is_serial = stage < Stage::concurrent;
      if (is_serial) planned_ += plan.schedules.size();
      for (const FaultSchedule& schedule : plan.schedules) {
        if (loop_.is_ok()) options_.progress(is_serial ? history_.finished.size() : planned_, planned_);
        if (is_serial && options_.interrupted()) loop_.fail(TrialEnd::interrupted);
        if (is_serial && waiter_.is_over_budget()) loop_.fail(TrialEnd::budget_ended);
        if (loop_.is_ok()) co_await run_schedule(schedule);
        if (loop_.is_ok()) history_.finished.push_back(history_.runs.back().index);
      }
      if (is_serial) co_await repeat_impatient_runs();
    }
    history_.is_counted = co_await supervisor_.count_effects();
  }

  // A relay that was discovered late may have needed more time, or a restart. A long wait shows which.
  Task<> repeat_impatient_runs() {
    late_work_.look_for_relay();
    std::vector<std::size_t>& finished = history_.finished;
    for (std::size_t& run : finished) {
      if (!history_.traits.has_relay || !history_.runs[run].gave_up_early) continue;
      if (loop_.is_ok()) co_await run_schedule(history_.runs[run]);
      run = loop_.is_ok() ? history_.runs.back().index : 0;
    }
    std::erase(finished, 0U);
  }

  Task<> set_up(Run& run) {
    const std::string script = options_.setting("setup");
    for (const Job& job : run.jobs) {
      if (!script.empty() && loop_.is_ok())
        co_await supervisor_.run_command("setup", fill_template(script, job.id));
    }
    if (loop_.is_ok()) co_await supervisor_.start_totals(run);
  }

  Task<> run_schedule(const FaultSchedule& schedule) {
    Run& run = recorder_.start_run(schedule);
    supervisor_.skip_output();
    co_await set_up(run);
    if (!loop_.is_ok()) co_return;
    co_await injector_.send_extra_before(run);
    const bool is_delivered = co_await source_->deliver(run);
    bool is_complete = true;
    if (is_delivered) is_complete = co_await late_work_.wait(run);
    if (is_delivered && loop_.is_ok()) co_await injector_.send_extra_after(run);
    supervisor_.trace_output(run);
    const bool has_consumer = supervisor_.current() != nullptr;
    if (has_consumer) supervisor_.skip_shim(*supervisor_.current());
    supervisor_.set_current(nullptr);
    if (!has_consumer) co_return;
    if (run.is_stuck) co_await source_->stop_deliveries();
    // Processes of two runs must never overlap: they share files and databases, and would take each other's
    // work. A consumer's last step may still meet a duplicate, which starts one more process.
    while (!supervisor_.all().empty() || run.is_duplicating) {
      const std::vector<ConsumerPointer> consumers = supervisor_.all();
      if (consumers.empty()) co_await loop_.sleep(Timeouts::kRetirePoll);
      for (const ConsumerPointer& consumer : consumers) co_await waiter_.retire(consumer);
    }
    supervisor_.set_current(nullptr);
    if (!is_complete) co_await late_work_.record_missed(run);
    co_await supervisor_.end_totals();
    source_->reset();
  }

  const TrialOptions& options_;
  ProcessGuard guard_;  // first, so that its process inherits no socket
  Loop loop_;
  Recorder recorder_{loop_};
  History& history_ = recorder_.history;
  TrialContext shared_{options_, loop_, recorder_};
  Supervisor supervisor_{shared_, guard_, [this](const auto& consumer) { attach(consumer); }};
  Waiter waiter_{shared_, supervisor_};
  EffectProbe probe_{shared_, supervisor_};
  Injector injector_{shared_, supervisor_, waiter_, probe_};
  Ports ports_{shared_};
  SourceContext context_{{shared_, injector_, ports_, guard_.folder()}, supervisor_, waiter_};
  LateWork late_work_{context_};
  std::unique_ptr<Source> source_;
  std::vector<std::unique_ptr<Service>> services_;
  std::size_t planned_ = 0;  // serial runs with faults
};

}  // namespace

TrialAnswer run_trial(const TrialOptions& options, History* record) {
  try {
    // A program such as sudo ends the first attempt. The second one does not watch SQLite.
    for (std::string privileged_program;;) {
      Runner runner(options, privileged_program);
      const bool is_known = !runner.privileged_program().empty();
      TrialAnswer answer = runner.execute(record);
      if (is_known || runner.privileged_program().empty()) return answer;
      privileged_program = runner.privileged_program();
    }
  } catch (const std::exception& error) {
    TrialAnswer answer;
    answer.end = TrialEnd::harness_fault;
    answer.trouble = std::string("internal error: ") + error.what();
    return answer;
  }
}

}  // namespace ackboard::trial
