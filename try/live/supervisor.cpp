#include "try/live/supervisor.hpp"

#include <sys/wait.h>

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <cstring>
#include <sstream>

#include "io/text/unit_text.hpp"
#include "try/core/limits.hpp"
#include "try/live/command_watch.hpp"
#include "try/live/option_values.hpp"
#include "try/process/command_line.hpp"
#include "try/process/external.hpp"
#include "try/process/free_port.hpp"
#include "try/process/orphans.hpp"
#include "try/process/preloads.hpp"
#include "try/process/protection.hpp"
#include "try/process/spring/spring_variables.hpp"

namespace ackboard::trial {
namespace {

constexpr std::uint32_t kMostExits = 5;  // in one run, not counting kills
constexpr off_t kErrorBytes = 8000;      // of a command that failed

FilePointer temporary_file() {
  FilePointer file(std::tmpfile(), std::fclose);
  if (!file) throw std::runtime_error("cannot create a temporary file");
  return file;
}

off_t size_of(const FilePointer& file) { return lseek(fileno(file.get()), 0, SEEK_END); }

std::string read_at(const FilePointer& file, off_t offset, off_t size) {
  std::string text(static_cast<std::size_t>(size), '\0');
  text.resize(static_cast<std::size_t>(
      std::max<ssize_t>(0, pread(fileno(file.get()), text.data(), text.size(), offset))));
  return text;
}

}  // namespace

Supervisor::Supervisor(const TrialContext& context, const ProcessGuard& guard, Attach attach)
    : TrialContext(context), guard_(guard), attach_(std::move(attach)) {
  const TimeOption given = startup_option(options);
  if (!given.error.empty()) loop.refuse(given.error);
  if (given.time) start_limit = std::min<Millis>(*given.time, std::chrono::hours(24));
}

Supervisor::~Supervisor() {
  for (const ConsumerPointer& consumer : all_) {
    if (consumer->is_reaped || consumer->group <= 0) continue;
    signal_all(consumer->group, SIGKILL);
    waitpid(consumer->group, nullptr, 0);
  }
}

ConsumerPointer Supervisor::start(Run& run) {
  auto consumer = std::make_shared<Consumer>();
  consumer->run = &run;
  consumer->port = free_port();
  options.protection->add_trial_port(consumer->port, !options.setting("isolate").empty());
  attach_(consumer);
  if (!loop.is_ok()) {
    kill(*consumer);
    return nullptr;
  }
  advertise_address(*consumer, options);
  auto& variables = consumer->variables;
  variables["PORT"] = consumer->placeholders["{port}"] = std::to_string(consumer->port);
  variables["WEBHOOK_SECRET"] = variables["STRIPE_WEBHOOK_SECRET"] = options.setting("secret");
  variables["PYTHONUNBUFFERED"] = "1";  // otherwise its output dies with it
  // The JVM's optimizing compiler only slows down a short life. A container keeps the options of its image.
  if (options.setting("start").empty()) consumer->prefixes["JAVA_TOOL_OPTIONS"] += "-XX:TieredStopAtLevel=1 ";
  SpringLaunch spring{variables, consumer->placeholders, {}, !std::ranges::all_of(all_, &Consumer::is_dead)};
  for (const auto& [name, given] : options.environment) {
    std::string& value = variables[name] = given;
    for (const auto& [placeholder, address] : consumer->placeholders)
      boost::replace_all(value, placeholder, address);
    spring.given[name] = value;
  }
  for (const auto& [name, value] : spring_variables(spring_documents_, spring, options))
    variables[name] = value;
  variables.merge(redirect(spring.own));
  before_launch(*consumer);
  apply_prefixes(*consumer);
  Launch command = program_;
  command.command = command_line_of(command.command, *consumer, options);
  std::erase_if(command.environment, [&](const auto& each) { return variables.contains(each.first); });
  command.environment.insert(command.environment.end(), variables.begin(), variables.end());
  command.before_exec = std::exchange(consumer->before_exec, {});
  prepare_external(*consumer, command, options, scripts.control_variables, guard_);
  if (!consumer->is_external()) options.protection->prepare(command);
  const Launched launched = launch(command, guard_);
  if (launched.fault != 0) {
    loop.refuse("cannot start " + command.command.front() + ": " + std::strerror(launched.fault));
    return nullptr;
  }
  ++time_sheet().starts;
  consumer->group = launched.group;
  consumer->start.launched_at = loop.now();
  consumer->start.deadline = {loop.now(), start_limit};
  return all_.emplace_back(consumer);
}

Task<ConsumerPointer> Supervisor::running(Run& run) {
  if (current_) co_await until_stopped(current_);
  if (current_ && !current_->is_dead) co_return current_;
  if (current_) co_await until_gone(current_);
  if (!loop.is_ok() || run.exits > (options.probes ? 0 : kMostExits)) co_return nullptr;
  co_return current_ = start(run);
}

void Supervisor::kill(Consumer& consumer) {
  if (!std::exchange(consumer.is_dead, true)) {
    kill_external(consumer, loop, guard_);
    signal_all(consumer.group, SIGKILL);
    ErrorCode ignored;
    for (tcp::acceptor& acceptor : consumer.acceptors) acceptor.close(ignored);
    for (const auto& each : consumer.connections) {
      if (const ConnectionPointer connection = each.lock()) connection->close();
    }
  }
  loop.notify();
}

void Supervisor::terminate(Consumer& consumer) {
  consumer.is_stopping = true;
  if (consumer.is_external()) return send_signal(consumer, SIGTERM);
  if (!options.setting("worker").empty()) ::kill(consumer.group, kAwaitBothSignal);
  for (const pid_t process : main_processes(consumer.group)) ::kill(process, SIGTERM);
}

Task<> Supervisor::until_stopped(ConsumerPointer consumer) {
  while (consumer->is_stopping && !consumer->is_dead) co_await loop.changed();
}

void Supervisor::send_signal(const Consumer& consumer, int signal) {
  signal_consumer(consumer, signal, loop, guard_);
}

Task<> Supervisor::until_gone(ConsumerPointer consumer) {
  const Elapsed end = loop.now() + Timeouts::kExit;
  while (loop.now() < end && (!consumer->is_reaped || activity_of(consumer->group).is_alive))
    co_await loop.changed(Timeouts::kExitPoll);
  if (consumer->is_reaped) guard_.forget(consumer->group);
  std::erase(all_, consumer);
}

Task<> Supervisor::watch_exits() {
  for (;;) {
    co_await exits_.async_wait(kAwait);
    reap_orphans();
    for (const ConsumerPointer& consumer : all_) {
      int status = 0;
      if (consumer->is_reaped || waitpid(consumer->group, &status, WNOHANG) != consumer->group) continue;
      consumer->is_reaped = true;
      consumer->wait_status = status;
      if (consumer->is_stopping) continue;
      if (!consumer->is_dead && !consumer->is_retired) {
        has_exited_cleanly = status == 0 && !consumer->is_external();
        if (++consumer->run->exits == 1 && consumer->run->is_baseline())
          output_at_first_exit_ = output_->tail();
        consumer->run->trouble = consumer->is_external()
                                     ? "the --start command, which must wait for your consumer, exited"
                                 : is_exit_of_worker(status, options) ? "the --worker command exited"
                                                                      : "the process exited";
        recorder.trace(*consumer->run, "Your consumer exits, and Ackboard restarts it.");
      }
      kill(*consumer);
    }
    loop.notify();
  }
}

bool Supervisor::is_overdue(Consumer& consumer) {
  Start& start = consumer.start;
  const auto is_busy = [&] { return activity_of(consumer.group).is_running; };
  return start.is_overdue = start.is_overdue || start.deadline.has_passed(loop.now(), is_busy);
}

void Supervisor::end_start(Consumer& consumer) {
  Start& start = consumer.start;
  if (std::exchange(start.is_over, true)) return;
  start.ended_at = loop.now();
  if (consumer.run->index < history.fault_free_runs)
    traits.longest_start = std::max(traits.longest_start, loop.since(start.launched_at));
}

bool Supervisor::runs_two() const { return std::ranges::count(all_, false, &Consumer::is_dead) > 1; }

void Supervisor::skip_shim(const Consumer& consumer) {
  if (consumer.is_external()) return;
  if (const auto direct = behind_shim(program_.command, consumer.group))
    program_ = {direct->command, direct->environment, program_.output};
}

void Supervisor::skip_output() { output_->skip(); }

void Supervisor::trace_output(Run& run) {
  if (options.fault.empty()) return;
  const OutputCapture::Lines lines = output_->take_lines();
  if (lines.omitted > 0)
    recorder.trace(run, "Your consumer prints " + counted(lines.omitted + lines.kept.size(), "line") +
                            ". Ackboard keeps only the last ones.");
  for (const std::string& line : lines.kept)
    recorder.trace(run, "Your consumer prints: " + line, StoryLine::Kind::output);
}

std::string Supervisor::last_output() const { return output_at_first_exit_.value_or(output_->tail()); }

Task<std::optional<std::string>> Supervisor::run_command(std::string option, std::string script,
                                                         bool may_fail, Millis limit) {
  const TimeBooking booking(TimeSink::command);
  const std::string subject = "the output of the --" + option + " command";
  const std::optional<std::string> rows = co_await stores.run_sql(script);
  if (rows) {
    check_limit(subject, rows->size(), limits::kCommandOutput);
    co_return rows;
  }
  const FilePointer output = temporary_file(), errors = temporary_file();
  const Launch command{scripts.command(script), scripts.variables, fileno(output.get()),
                       fileno(errors.get())};
  const Launched launched =
      launch(watched_command(option.empty() ? "unfinished" : option, script, command, options, loop), guard_);
  const Elapsed end = loop.now() + limit;
  int status = -1;
  const auto printed = [&] { return static_cast<std::uint64_t>(size_of(output) + size_of(errors)); };
  while (launched.fault == 0 && waitpid(launched.group, &status, WNOHANG) == 0) {
    if (loop.now() > end || printed() > limits::kCommandOutput.most || options.interrupted())
      kill_group(launched.group);
    co_await loop.changed(Timeouts::kFastPoll);  // SIGCHLD ends the wait sooner
  }
  kill_group(launched.group);
  guard_.forget(launched.group);
  if (options.interrupted()) loop.fail(TrialEnd::interrupted);
  check_limit(subject, printed(), limits::kCommandOutput);
  const std::string& advice = options.protection->advice_on_failed_command;
  if (status != 0 && !may_fail)
    loop.fail(TrialEnd::guest_failed,
              "the --" + option + " command failed: " + script + (advice.empty() ? "" : ". " + advice),
              read_at(errors, 0, kErrorBytes) + (size_of(errors) > kErrorBytes ? "..." : ""));
  if (status != 0) co_return std::nullopt;
  co_return read_at(output, 0, size_of(output));
}

Task<bool> Supervisor::count_effects(bool may_fail, Millis limit) {
  if (!is_probing) co_await stores.update();
  for (const EffectCommand& command : effect_commands_) {
    const std::optional<std::string> output =
        co_await run_command(command.option, command.script, may_fail, limit);
    if (!output || !record_output(command, *output)) co_return false;
  }
  co_return true;
}

Task<bool> Supervisor::set_up_within_run(std::string script, bool may_fail, Millis limit) {
  if (totals_run_ != nullptr) co_await count_effects(true);
  std::map<std::string, double> before = totals_;
  co_await stores.keep_changes();
  const std::optional<std::string> output = co_await run_command("setup", script, may_fail, limit);
  co_await stores.drop_new_changes();
  if (totals_run_ != nullptr) co_await count_effects(true);
  for (const auto& [name, total] : totals_) totals_at_start_[name] += total - before[name];
  co_return output.has_value();
}

bool Supervisor::has_totals() const {
  if (history.runs.size() == 1) return std::ranges::any_of(effect_commands_, &EffectCommand::is_state);
  return std::ranges::count(history.baseline.effects, Effect::Kind::total, &Effect::kind) > 0;
}

Task<> Supervisor::start_totals(Run& run) {
  totals_.clear();
  totals_run_ = nullptr;
  co_await stores.begin(run);
  if (!has_totals()) co_return;
  co_await count_effects(run.is_baseline());  // the consumer may have to create its tables first
  totals_at_start_ = totals_;
  totals_run_ = &run;
}

Task<bool> Supervisor::end_totals(bool may_fail) {
  bool is_counted = true;
  if (totals_run_ != nullptr) is_counted = co_await count_effects(may_fail);
  if (is_counted) is_counted = co_await stores.end(may_fail);
  if (is_counted || !may_fail) totals_run_ = nullptr;
  co_return is_counted;
}

bool Supervisor::record_output(const EffectCommand& command, const std::string& output) {
  for (Run& run : history.runs) {
    if (run.index < closed_runs) continue;
    for (Job& job : run.jobs) {
      if (!recorder.is_closed(job.id)) forget_lines(command, job);
    }
    if (run.account) forget_lines(command, *run.account);
  }
  bool names_job = false;
  std::istringstream lines(output);
  for (std::string line; std::getline(lines, line);) {
    Job* const job = recorder.job_or_account_in(line);
    if (job != nullptr && job->account != 0)
      boost::replace_all(line, std::to_string(job->account), std::to_string(job->id));
    names_job = names_job || job != nullptr;
    if (job == nullptr || job->run < closed_runs || record_line(command, line, *job)) continue;
    loop.fail(TrialEnd::guest_failed,
              "the " + command.title() +
                  " command must print an ID and a count on each line, but it printed: " + line +
                  ". For a status, use --state NAME=COMMAND.");
    return false;
  }
  const std::optional<double> total = number_in(output);
  if (!command.is_state() || names_job || !total) return true;
  totals_[command.name] = *total;
  if (totals_run_ != nullptr) totals_run_->totals[command.name] = *total - totals_at_start_[command.name];
  return true;
}

}  // namespace ackboard::trial
