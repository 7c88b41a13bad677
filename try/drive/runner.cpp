#include "try/drive/runner.hpp"

#include <expected>

#include "try/core/cause_ids.hpp"
#include "try/core/compare/expiring_keys.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/guess/account_fields.hpp"
#include "try/core/guess/early_work.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/message_effects.hpp"
#include "try/core/limits.hpp"
#include "try/core/net/http.hpp"
#include "try/core/plan/choices.hpp"
#include "try/core/plan/usual_steps.hpp"
#include "try/drive/driver.hpp"
#include "try/drive/first_run_report.hpp"
#include "try/drive/share.hpp"
#include "try/drive/stages.hpp"
#include "try/drive/version_check.hpp"
#include "try/kinds.hpp"
#include "try/live/erased_tables.hpp"
#include "try/live/option_values.hpp"
#include "try/live/ready_sign.hpp"
#include "try/locations/locator.hpp"
#include "try/process/memory_watch.hpp"
#include "try/process/orphans.hpp"
#include "try/process/protection.hpp"
#include "try/process/shifted_clock.hpp"
#include "try/secrets/secrets.hpp"
#include "try/services/inherited/redirection.hpp"
#include "try/services/provider/events.hpp"
#include "try/services/provider/same_second.hpp"
#include "try/services/sql/database_kind.hpp"
#include "try/services/sql/script_command.hpp"
#include "try/services/sql/script_variables.hpp"
#include "try/services/stateless_servers.hpp"
#include "try/sources/message/sequence.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial {
namespace {

class Runner {
 public:
  Runner(const TrialOptions& options, Foreknowledge known)
      : options_(options), known_(std::move(known)), source_(source_of(options).make(context_)) {
    history_.traits.privileged_program = known_.privileged_program;
    waiter_.left_work_wait = known_.left_work_wait;
    waiter_.may_have_slow_relay = known_.may_have_slow_relay && !options.probes;
    supervisor_.may_lack_tables = known_.may_lack_tables;
    supervisor_.may_have_old_work = known_.may_have_old_work;
    waiter_.skipper.may_have_own_timer = known_.may_have_own_timer;
    waiter_.skipper.own_timer = known_.own_timer;
    for (const JobId id : known_.earlier_payments) recorder_.close_earlier(id);
    history_.traits.rejects_usual_alone = known_.rejects_usual_alone;
    history_.traits.optional_messages = optional_messages(options);
    history_.has_contract = !options.setting("contract").empty();
    history_.is_review = options.reviews;
    const auto control = script_environment(options, database_of(options), ScriptVariables::stores_only);
    supervisor_.scripts = {
        [this](const std::string& script) { return script_command(script, options_, guard_.folder()); },
        {control.begin(), control.end()},
        options.command_environment};
    supervisor_.redirect = std::bind_front(redirected_variables, std::cref(options));
    injector_.set_source(*source_);
    const Events events = events_of(options);
    const bool sends_events = source_has(options, SourceProperty::sends_events);
    if (!events.error.empty()) loop_.refuse(events.error);
    if (const auto checked = check_stateless_option(options); !checked) loop_.refuse(checked.error());
    FurtherFaults& further = history_.traits.further;
    const std::string account = options.setting("account"), given = options.setting("payload");
    const std::string payload = sends_events    ? events.usual
                                : given.empty() ? std::string(source_of(options).payload)
                                                : given;
    if (const auto checked = check_account_field(payload, account); !checked) loop_.refuse(checked.error());
    further.relates =
        can_relate(payload, sends_events && !events.second.empty(), account) || setup_names_customer(options);
    further.may_reject_related = events.may_reject_related;
    further.may_ignore_related = events.may_ignore_related && account.empty();
    // Without a known format, no message is surely unreadable.
    further.sends_unreadable =
        further.sends_unreadable && Fields::parse(fill_template(payload, 1), nullptr, false).is_structured();
    if (!sends_events) further.sends_older_event = !options.setting("older").empty();
    further.dates_sequence = can_share_second(options, Form::listed_1);
    further.dates_older_event = can_share_second(options, Form::older);
    set_retry_windows(options, events.is_built_in, further);
    further.sums_sequence = options.sequence.contains(Form::sum);
    further.sequence_length =
        static_cast<std::uint32_t>(options.sequence.size() - options.sequence.count(Form::sum));
    for (const ServiceKind* const kind : Services::all()) {
      if (auto service = kind->make(context_)) services_.push_back(std::move(service));
    }
    for (const auto& service : services_) supervisor_.stores.add(*service);
    if (Service* const own = source_->service()) supervisor_.stores.add(*own);
  }

  TrialAnswer execute(History* record) {
    try {
      if (loop_.is_ok()) {
        loop_.spawn(supervisor_.watch_exits());
        loop_.spawn(watch_interrupts());
        loop_.spawn(run_all());
        handle_events();
      }
    } catch (const std::exception& error) {
      loop_.fail(TrialEnd::harness_fault, std::string("internal error: ") + error.what());
    }
    const History& judged = judged_ ? *judged_ : history_;
    TrialAnswer answer = check_history(options_, judged);
    add_untested(options_, judged, answer);
    static_cast<Ending&>(answer) = judged_ ? Ending{} : loop_.ending();
    if (has_early_verdict_) static_cast<Ending&>(answer) = {};
    if (const Denial& denial = options_.protection->denial();
        !denial.error.empty() && !options_.interrupted())
      static_cast<Ending&>(answer) = {TrialEnd::bad_input, denial.error, "", ""};
    if (answer.end == TrialEnd::guest_failed && history_.finished.empty())
      first_run_.add_obstacles(answer.trouble);
    answer.faults = answer.rows.size() + answer.pairs.size() + stages_.unfinished();
    if (answer.comparison && !why_incomplete(answer).empty()) answer.comparison->gone.clear();
    locator_.add_places(answer);
    hide_secrets(options_, answer);
    first_run_.hide_tokens_of_response(answer.trouble);
    first_run_.add_transcript(answer);
    if (options_.share != nullptr) options_.share->located_runs = locator_.runs();
    if (record != nullptr) *record = judged;
    return answer;
  }

  [[nodiscard]] Foreknowledge knowledge() const {
    Foreknowledge known = known_;
    known.privileged_program = history_.traits.privileged_program;
    known.privileged_commands = options_.protection->privileged_commands;
    known.left_work_wait = waiter_.left_work_wait;
    known.may_have_slow_relay = waiter_.may_have_slow_relay;
    known.may_lack_tables = supervisor_.may_lack_tables;
    known.may_have_old_work = supervisor_.may_have_old_work;
    known.may_have_own_timer = waiter_.skipper.may_have_own_timer;
    known.own_timer = waiter_.skipper.own_timer;
    return known;
  }
  void add_payments_to(std::set<JobId>& ids) const {
    for (const Run& run : history_.runs) {
      for (const Job& job : run.jobs) ids.insert(job.id);
    }
  }
  [[nodiscard]] std::string need_for_real_time() const {
    return waiter_.skipper.must_restart() && !judged_ ? waiter_.skipper.obstacle() : "";
  }

  [[nodiscard]] TrialOptions options_for_last_run() const {
    TrialOptions again = options_;
    again.share = nullptr;
    again.on_failure = TrialOptions().on_failure;
    again.locates = false;
    again.budget = Timeouts::kStart;
    again.probes = history_.runs.empty() || history_.runs.back().faults.empty();
    again.fault = again.probes ? "" : Choices(options_, history_).name_of(history_.runs.back());
    return again;
  }

  std::optional<CodeLine> trace_connection(std::uint16_t port) {
    locator_.trace_connections();
    execute(nullptr);
    return locator_.line_of_connection(port);
  }

 private:
  void attach(const ConsumerPointer& consumer) {
    source_->attach(consumer);
    for (const auto& service : services_) service->attach(consumer);
    if (consumer->run->is_next_day) shift_clock(*consumer, guard_.folder());
    ready_sign_.attach(consumer);
    ports_.check_names();
    ports_.confine(*consumer);
  }

  void abort(TrialEnd end) {
    loop_.fail(end);
    for (const ConsumerPointer& consumer : supervisor_.all()) supervisor_.kill(*consumer);
  }

  // After a limit is exceeded the loop goes on, so that the source can clean up.
  void handle_events() {
    MemoryWatch memory;
    while (!loop_.io().stopped()) {
      try {
        loop_.handle_one_event();
        if (!is_over_limit_ && memory.is_exceeded(history_.runs.size() * options_.jobs_per_run()))
          throw LimitExceeded("the memory needed for what your consumer sent and stored",
                              limits::kMemoryGrowth);
      } catch (const LimitExceeded& excess) {
        abort_at_limit(excess);
      } catch (const std::length_error& error) {
        const auto excess = as_http_field_limit(error.what());
        if (!excess) throw;
        abort_at_limit(*excess);
      }
    }
  }

  void abort_at_limit(const LimitExceeded& excess) {
    is_over_limit_ = true;
    loop_.fail(TrialEnd::guest_failed, excess.what());
    abort(TrialEnd::guest_failed);
  }

  Task<> watch_interrupts() {
    while (!options_.interrupted() && !is_over_limit_) {
      co_await loop_.sleep(Timeouts::kPoll);
      if (supervisor_.current() && waiter_.is_over_budget(Timeouts::kBudgetGrace))
        abort(TrialEnd::budget_ended);
    }
    abort(TrialEnd::interrupted);
    co_await loop_.sleep(Timeouts::kInterruptGrace);
    loop_.io().stop();
  }

  [[nodiscard]] bool needs_faults() const { return loop_.is_ok() && !has_early_verdict_ && !options_.probes; }

  void announce_wrong_effects() const {
    const auto wrong = wrong_effects(history_);
    if (!wrong.empty() && !options_.reviews)
      options_.on_failure("even without a fault, " + without_secrets(options_, wrong.begin()->second));
  }

  Task<> run_all() {
    const Elapsed before_broker = time_sheet().mark();
    co_await source_->start();
    time_sheet().book(TimeSink::command, before_broker);
    if (loop_.is_ok())
      supervisor_.scripts.variables = live_script_environment(options_, source_->broker_address(), loop_);
    try {
      if (loop_.is_ok()) co_await run_baseline();
      if (needs_faults() && late_rows_.needs_pacing()) {
        known_.has_late_rows = true;
        loop_.fail(TrialEnd::interrupted);  // run_trial() begins again
      }
      if (needs_faults()) {
        const bool has_timer_work = co_await stages_.finds_timer_work();
        if (has_timer_work) {
          known_.has_timer_work = known_.has_late_rows = true;
          loop_.fail(TrialEnd::interrupted);
        }
      }
      if (needs_faults()) announce_wrong_effects();
      if (needs_faults()) co_await stages_.run_all();
    } catch (const LimitExceeded& excess) {
      abort_at_limit(excess);
    }
    if (loop_.is_ok() && history_.runs.back().target_role == JobRole::declined && !is_start_overdue_) {
      judged_ = history_;
      co_await driver_.finish_declined();
    }
    if (loop_.is_ok() && !is_start_overdue_) co_await run_for_locations();
    if (needs_faults() && !is_start_overdue_) co_await check_stripe_version();
    co_await source_->finish();
    loop_.io().stop();
  }

  Task<> check_stripe_version() {
    VersionCheck check(context_, std::bind_front(&Runner::run_schedule, this));
    if (!check.is_due(judged_ ? *judged_ : history_)) co_return;
    History& judged = judged_ ? *judged_ : judged_.emplace(history_);
    co_await check.run(judged);
  }

  // The preloads change the consumer's timing, so these runs are never judged.
  Task<> run_for_locations() {
    const std::vector<FaultSchedule> schedules = locator_.schedules(judged_ ? *judged_ : history_);
    // What stops a timer is often in its memory, and a new process then works again.
    if (schedules.empty() || (history_.runs.back().end == RunEnd::locked_out && !known_.own_timer)) co_return;
    if (!judged_) judged_ = history_;
    if (waiter_.is_over_budget())
      judged_->traits.notes.emplace("--budget ended before the search for the lines of code.");
    const bool had_verdict = std::exchange(waiter_.skipper.has_verdict, true);
    for (const FaultSchedule& schedule : schedules) {
      if (!loop_.is_ok() || waiter_.is_over_budget()) break;
      locator_.begin_run();
      co_await run_schedule(schedule, false);
      locator_.end_run();
      if (loop_.is_ok() && schedule.target_role == JobRole::declined) co_await driver_.finish_declined();
    }
    waiter_.skipper.has_verdict = had_verdict;
    co_await waiter_.retire_all();
  }

  void reject_consumer(const std::string& error) {
    const char* const context = history_.traits.rejects_usual_alone
                                    ? " This was the first message of --sequence, because your consumer had "
                                      "rejected the usual one alone."
                                    : "";
    loop_.fail(TrialEnd::guest_failed, error + context, supervisor_.last_output());
  }

  // Effects that break the contract are a verdict, also if they leave nothing to inject faults into.
  void learn_baseline() {
    history_.baseline = baseline_of(options_, history_);
    history_.baseline.usual_run = run_with_usual_steps(options_, history_);
    const auto checked = check_baseline(history_);
    // The first payment may have created an object at a mocked API, which the later ones only update.
    if (!checked && checked.error() == nothing_to_compare(history_) && !options_.setting("mock").empty() &&
        !history_.fault_free().jobs.front().charges.empty())
      known_.separates_api_objects = true;
    const auto wrong = wrong_effects(history_);
    const bool is_whole = options_.share == nullptr;
    if (wrong.empty() ||
        (checked && !(options_.stops_early() && is_whole && !needs_fault_free_run(history_)))) {
      if (!checked) reject_consumer(checked.error());
      return;
    }
    has_early_verdict_ = is_whole && loop_.is_ok();
    if (!has_early_verdict_) reject_consumer("even without a fault, " + wrong.begin()->second);
  }

  // Returns whether the trial ends here.
  bool judge_early_job() {
    const Job* const job = job_before_commit(history_);
    if (job == nullptr) return false;
    const std::string loss = early_job_loss(options_, history_, *job);
    if (loss.empty()) {
      history_.traits.assumptions["job before commit"] = {
          "a job has done its work although it ran before its transaction committed", kEarlyJobFix};
      return false;
    }
    history_.traits.certain_losses["job"] = {PlainDamage::Kind::lost_by_early_work, job->number, loss};
    has_early_verdict_ = options_.share == nullptr;
    if (!has_early_verdict_) reject_consumer("even without a fault, " + loss);
    return true;
  }

  Task<> run_baseline() {
    const FaultSchedule no_faults{workload_of(WorkloadKind::plain, options_.jobs_per_run())};
    co_await run_schedule(no_faults, false);
    if (!options_.setting("setup").empty()) co_await reject_if_erased();
    const Run& run = history_.fault_free();
    Millis& after_ack = history_.traits.work_after_ack;
    for (const Job& job : run.jobs) after_ack = std::max(after_ack, job.work_after_ack());
    for (const auto& service : services_) {
      if (run.exits > 0 && service->is_bypassed())
        reject_consumer(service->check_baseline().error_or("") + " It also exited without a fault.");
    }
    if (loop_.is_ok() && run.is_stuck && !run.moments.empty() && !run.jobs.front().is_settled &&
        !options_.probes && has_message_before_usual(options_))
      known_.rejects_usual_alone = true;
    if (loop_.is_ok() && (run.is_stuck || run.exits > 0))
      reject_consumer("your consumer fails even without a fault: " + run.trouble + "." +
                      first_run_.hints_for(run, is_start_overdue_));
    if (loop_.is_ok() && !options_.probes && judge_early_job()) co_return;
    for (const auto& service : services_) {
      if (const auto checked = service->check_baseline(); !checked) reject_consumer(checked.error());
    }
    if (!loop_.is_ok()) co_return;
    co_await supervisor_.count_effects();
    learn_baseline();
    if (!needs_faults()) co_return;
    co_await probe_.finish();
    if (history_.traits.auto_ack) history_.traits.further.redelivers = false;
    // A paced first run takes time for each payment, so a periodic counter grows evenly in it. Only the last
    // two runs are compared.
    const std::size_t least_runs = known_.has_late_rows ? 3 : 1;
    while (needs_faults() && (history_.fault_free_runs < least_runs || needs_fault_free_run(history_)))
      co_await repeat_baseline();
  }

  // Another process and another number of payments show which values vary, and what happens only at a start.
  Task<> repeat_baseline() {
    const FaultSchedule no_faults{
        workload_of(WorkloadKind::plain, history_.runs.back().job_count == 2 ? 3U : 2U)};
    // A value that comes from the clock must not look constant.
    const Millis age = loop_.since(history_.runs.back().jobs.front().settled_at);
    if (age < std::chrono::seconds(1)) co_await loop_.sleep(std::chrono::seconds(1) - age);
    ++history_.fault_free_runs;
    co_await run_schedule(no_faults, false);
    const Run& run = history_.runs.back();
    if (run.end == RunEnd::start_deadline && loop_.is_ok()) {
      history_.traits.doubts["after a restart, " + run.trouble] = kMoreStartTime;
      has_early_verdict_ = options_.share == nullptr;
    }
    if (run.is_stuck)
      reject_consumer("your consumer fails after a restart, even without a fault: " + run.trouble + ".");
    co_await reject_if_erased();
    if (loop_.is_ok()) learn_baseline();
  }

  Task<> reject_if_erased() {
    if (!loop_.is_ok()) co_return;
    const Snapshot now = co_await supervisor_.stores.read();
    if (const auto checked = check_erased_tables(options_, history_, supervisor_.stores.at_start(), now);
        !checked)
      loop_.refuse(checked.error());
  }

  // Many applications create their tables when they start. The failed --setup may have left rows, so the
  // trial then begins again with new IDs.
  Task<> start_before_setup(Run& run) {
    co_await supervisor_.start_totals(run);
    co_await source_->open(run);
    ConsumerPointer consumer;
    if (!run.is_stuck) consumer = co_await supervisor_.running(run);
    if (consumer) co_await source_->until_restarted(waiter_, consumer);
    co_await waiter_.until_idle_after_start(consumer, kNever);
    co_await waiter_.retire_all();
    supervisor_.may_lack_tables = options_.interrupted();
    loop_.fail(TrialEnd::interrupted);
  }

  // A process from the run before may hold a lock. A failure then only makes the run repeat.
  Task<> set_up(Run& run) {
    // A scheduled job would find all payments at once, so its source creates each in turn.
    const std::string script =
        source_has(options_, SourceProperty::finds_due_work) ? "" : options_.setting("setup");
    std::vector<const Job*> jobs;
    if (run.account) jobs.push_back(&*run.account);
    for (const Job& job : run.jobs) jobs.push_back(&job);
    for (const Job* const job : jobs) {
      if (script.empty() || !loop_.is_ok() || run.is_stuck) break;
      const std::string filled = setup_script(options_, *job, guard_.folder());
      const bool may_lack_tables = run.is_baseline() && job == jobs.front() && supervisor_.may_lack_tables;
      // Ackboard's own session saves the start of a client, which still gets any file that fails there.
      std::optional<std::string> output;
      if (const std::string sql = sql_of_only_file(filled, options_); !sql.empty() && !run.is_baseline()) {
        const TimeBooking booking(TimeSink::command);
        output = co_await supervisor_.stores.run_sql(sql);
      }
      if (!output)
        output = co_await supervisor_.run_command("setup", filled, run.is_reused || may_lack_tables);
      if (!output && may_lack_tables && loop_.is_ok()) co_await start_before_setup(run);
      run.is_stuck = !output;
    }
    if (loop_.is_ok() && !run.is_stuck) co_await supervisor_.start_totals(run);
  }

  // A Kafka client or a pool sets up all connections alike. Two database connections may be a handler's and a
  // relay's, so only more count as a pool.
  [[nodiscard]] bool library_reconnects(const Consumer& consumer, Party party) const {
    if (source_->consumer_reconnects()) return false;
    if (party != party_at(MomentKind::committing)) return party == Party::source;
    const auto port = consumer.placeholders.find("{database_port}");
    const auto is_to_database = [&](const std::weak_ptr<Connection>& each) {
      const ConnectionPointer connection = each.lock();
      ErrorCode closed;
      return connection && std::to_string(connection->socket.local_endpoint(closed).port()) == port->second;
    };
    return port != consumer.placeholders.end() &&
           std::ranges::count_if(consumer.connections, is_to_database) > 2;
  }

  // A connection that the handler opens for each payment is always set up by the same code. So is one of a
  // worker's client for Redis.
  [[nodiscard]] bool may_have_new_setup(const Run& run, const Sight& cut) const {
    if (cut.queue.is_of_library ||
        (cut.service == ServiceId::redis && source_has(options_, SourceProperty::hides_deliveries)))
      return false;
    return !run.is_reused || std::ranges::any_of(lasting_connections_, [](const ConnectionPointer& each) {
      return !each->socket.is_open();
    });
  }

  // A consumer can serve another run only if Ackboard sees the end of its work. A relay would mix two runs.
  [[nodiscard]] bool may_keep_process(const Run& run, const Consumer& consumer) const {
    const Traits& traits = history_.traits;
    // A new connection may be set up by other code than the first one.
    const bool has_reconnected =
        run.exits == 0 && std::ranges::any_of(run.faults, [&](const TrialFault& each) {
          return kind_of(each.action).makes(Move::cut) && run.is_serial() &&
                 may_have_new_setup(run, sight_at(run, each.moment)) &&
                 !library_reconnects(consumer, party_at(each.moment.kind));
        });
    const bool pulls_work = source_has(options_, SourceProperty::pulls_work),
               has_worker = works_only_through_queue(options_, history_);
    if (!source_->can_keep_processes() || (pulls_work && may_age_after_warm_up(history_)) ||
        ((pulls_work || has_worker) && has_reconnected && !source_->invokes_processes()))
      return false;
    const bool may_follow = run.is_serial() || !source_->consumer_reconnects();  // a burst has resets too
    const bool is_plain = traits.charges_name_jobs && (has_worker || !may_write_later(history_));
    return is_plain && options_.fault.empty() && options_.setting("fresh").empty() && loop_.is_ok() &&
           may_follow && !run.is_baseline() && !run.is_stuck && !run.is_next_day && !run.is_duplicating;
  }

  void check_clock(Run& run, const Consumer& consumer) {
    if (run.is_baseline()) {
      const auto checked = consumer.is_external()
                               ? std::unexpected("Ackboard cannot shift the clock with --start")
                               : check_clock_shift(consumer.group, guard_.folder());
      history_.traits.further.shifts_clock = checked.has_value();
      if (!checked)
        history_.traits.gaps.insert("date-based keys and expiring records (" + checked.error() + ")");
    } else if (run.is_next_day && !consumer.is_dead && !has_shifted_clock(consumer.group)) {
      run.gap = "date-based keys and expiring records (your consumer did not load Ackboard's clock)";
    }
  }

  Task<> run_schedule(const FaultSchedule& schedule, bool may_reuse) {
    const ConsumerPointer kept = supervisor_.current();
    const bool reuses =
        may_reuse && kept && !kept->is_dead && (kept->can_be_locked_out || !schedule.locks_sqlite());
    const std::vector<ConsumerPointer> earlier = supervisor_.all();
    // An idle second endpoint takes no work, but could change what a restart does.
    const bool keeps_second = reuses && (schedule.has_two_processes || source_->invokes_processes() ||
                                         (source_has(options_, SourceProperty::responds_to_sender) &&
                                          !may_have_relay(history_) && !schedule.needs_restart()));
    for (const ConsumerPointer& consumer : earlier) {
      if (!reuses || consumer->is_dead || (consumer != kept && !keeps_second))
        co_await waiter_.retire(consumer);
    }
    Run& run = recorder_.start_run(schedule);
    run.is_reused = reuses;
    if (!reuses) supervisor_.set_current(nullptr);
    lasting_connections_.clear();
    for (std::size_t i = 0; reuses && i < kept->connections.size(); ++i) {
      const ConnectionPointer connection = kept->connections[i].lock();
      if (connection && connection->socket.is_open()) lasting_connections_.push_back(connection);
    }
    for (const ConsumerPointer& consumer : supervisor_.all()) {
      consumer->run = &run;
      consumer->last_job = nullptr;
    }
    supervisor_.skip_output();
    co_await set_up(run);
    if (!loop_.is_ok() || run.is_stuck) co_return;
    const RunEnd end = co_await driver_.execute(run);
    if (const Denial& denial = options_.protection->denial(); !denial.error.empty())
      loop_.refuse(denial.error);
    supervisor_.trace_output(run);
    const ConsumerPointer last = supervisor_.current();
    if (!last) co_return;
    if (!run.is_next_day) supervisor_.skip_shim(*last);
    const bool exits_after_work = source_has(options_, SourceProperty::exits_after_work);
    if (!exits_after_work) check_clock(run, *last);
    const auto is_jvm = [](pid_t each) { return process_name(each) == "java"; };
    if (run.is_baseline() && std::ranges::any_of(processes_of(last->group), is_jvm))
      history_.traits.gaps.emplace("a Java Error, such as OutOfMemoryError, which no fault raises");
    is_start_overdue_ = last->start.is_overdue;
    for (const auto& service : services_) {
      if (run.is_baseline() && (exits_after_work || !last->is_dead)) service->inspect(*last);
    }
    if (end == RunEnd::finished && !last->is_dead && !last->is_stopping && may_keep_process(run, *last)) {
      co_await waiter_.until_run_has_ended(run);
      bool is_kept = co_await source_->is_clean_after(run);
      if (is_kept) is_kept = co_await supervisor_.end_totals(true);
      if (is_kept) co_return;
    }
    supervisor_.set_current(nullptr);
    if (run.is_stuck || run.is_blocked) co_await source_->stop_deliveries();
    co_await waiter_.retire_all();
    if (end == RunEnd::incomplete) co_await late_work_.record_missed(run);
    co_await supervisor_.end_totals();
    source_->reset();
  }

  const TrialOptions& options_;
  Foreknowledge known_;
  OrphanAdoption adoption_;
  ProcessGuard guard_;  // first, so that its process inherits no socket
  Loop loop_;
  bool is_over_limit_ = false, has_early_verdict_ = false, is_start_overdue_ = false;
  Recorder recorder_{loop_};
  History& history_ = recorder_.history;
  TrialContext shared_{options_, loop_, recorder_};
  Supervisor supervisor_{shared_, guard_, [this](const auto& consumer) { attach(consumer); }};
  Waiter waiter_{shared_, supervisor_};
  EffectProbe probe_{shared_, supervisor_};
  Injector injector_{shared_, supervisor_, waiter_, probe_};
  Ports ports_{shared_};
  SourceContext context_{{shared_, injector_, ports_, guard_.folder()}, supervisor_, waiter_};
  ReadySign ready_sign_{context_};
  LateWork late_work_{context_};
  LateRows late_rows_{context_, known_.has_late_rows};
  Locator locator_{context_};
  std::unique_ptr<Source> source_;
  Driver driver_{context_, *source_, late_work_, late_rows_};
  std::vector<ConnectionPointer> lasting_connections_;  // a reused process had them before the run
  std::optional<History> judged_;                       // as it was before the cleanup
  std::vector<std::unique_ptr<Service>> services_;
  FirstRunReport first_run_{context_, *source_, services_};
  Stages stages_{context_, late_work_, [this](const FaultSchedule& schedule, bool may_reuse) {
                   return run_schedule(schedule, may_reuse);
                 }};
};

}  // namespace

Attempt run_attempt(const TrialOptions& options, const Foreknowledge& known, History* record) {
  const auto runner = std::make_unique<Runner>(options, known);
  const Foreknowledge before = runner->knowledge();
  Attempt attempt{runner->execute(record), runner->knowledge()};
  attempt.has_learned = attempt.known != before;
  if (source_has(options, SourceProperty::finds_due_work))
    runner->add_payments_to(attempt.known.earlier_payments);
  attempt.need_for_real_time = runner->need_for_real_time();
  if (!options.protection->denial().error.empty()) attempt.last_run = runner->options_for_last_run();
  return attempt;
}

std::optional<CodeLine> line_of_connection(const TrialOptions& options, const Foreknowledge& known,
                                           std::uint16_t port) {
  return std::make_unique<Runner>(options, known)->trace_connection(port);
}

}  // namespace ackboard::trial
