// Starts, kills and restarts the consumer, and reads its output. Also runs the shell commands of options.
//
// A restart that times out is tried again with three times the limit, and at least 225 s. The trial fails if
// the consumer keeps exiting, or if that attempt times out although a usual start takes under a tenth of it.
#pragma once

#include "try/core/compare/effects.hpp"
#include "try/live/recorder.hpp"
#include "try/live/store_watch.hpp"
#include "try/process/consumer.hpp"
#include "try/process/environment.hpp"
#include "try/process/output_capture.hpp"
#include "try/process/processes.hpp"
#include "try/process/spring/config_files.hpp"

namespace ackboard::trial {

using FilePointer = std::unique_ptr<std::FILE, int (*)(std::FILE*)>;

// How the scripts of options run, which depends on the database.
struct ScriptSettings {
  std::function<std::vector<std::string>(const std::string&)> command;
  Variables control_variables;                                 // of --start, --signal and --kill
  std::vector<std::pair<std::string, std::string>> variables;  // of the other commands
};

class Supervisor : private TrialContext {
 public:
  // `attach` gives each new consumer its ports and variables.
  using Attach = std::function<void(const ConsumerPointer&)>;
  Supervisor(const TrialContext& context, const ProcessGuard& guard, Attach attach);
  ~Supervisor();  // kills and reaps every consumer

  // Both return nullptr if they cannot. running() restarts the current consumer if it has died.
  ConsumerPointer start(Run& run);
  Task<ConsumerPointer> running(Run& run);
  void kill(Consumer& consumer);
  // Sends SIGTERM. The caller must kill the consumer later, which ends until_stopped().
  void terminate(Consumer& consumer);
  Task<> until_stopped(ConsumerPointer consumer);
  void send_signal(const Consumer& consumer, int signal);  // to its process group, or with --signal
  Task<> until_gone(ConsumerPointer consumer);
  Task<> watch_exits();
  // Call this repeatedly while waiting for a start. It is true once the time for that start has passed.
  bool is_overdue(Consumer& consumer);
  void end_start(Consumer& consumer);

  // The consumer that receives the jobs of this run, and all whose processes may still exist.
  [[nodiscard]] ConsumerPointer current() const { return current_; }
  void set_current(ConsumerPointer consumer) { current_ = std::move(consumer); }
  [[nodiscard]] std::vector<ConsumerPointer> all() const { return all_; }
  [[nodiscard]] bool runs_two() const;
  // If the command is a shim of pyenv or the like, starts the program behind it from now on.
  void skip_shim(const Consumer& consumer);

  // With --fault, the trace includes the lines that the consumer has printed since the last call of either.
  void skip_output();
  void trace_output(Run& run);
  [[nodiscard]] std::string last_output() const;
  // Returns the reader that it replaces.
  using OutputReader = std::function<void(std::string_view)>;
  OutputReader watch_output(OutputReader reader) {
    return std::exchange(output_->on_output, std::move(reader));
  }

  // Runs the shell command of an option, and returns its output. A failure ends the trial unless `may_fail`.
  Task<std::optional<std::string>> run_command(std::string option, std::string script, bool may_fail = false,
                                               Millis limit = Timeouts::kEffectsCommand);
  // Runs --setup in the middle of a run. Its changes do not count as those of the consumer.
  Task<bool> set_up_within_run(std::string script, bool may_fail, Millis limit = Timeouts::kEffectsCommand);
  // Updates each job's counts. A failure ends the trial unless `may_fail`: a running consumer can hold a
  // lock.
  Task<bool> count_effects(bool may_fail = false, Millis limit = Timeouts::kEffectsCommand);
  // A total such as a balance names no job, so it is read before and after each run.
  Task<> start_totals(Run& run);
  Task<bool> end_totals(bool may_fail = false);
  [[nodiscard]] const std::vector<EffectCommand>& commands() const { return effect_commands_; }
  [[nodiscard]] const ProcessGuard& guard() const { return guard_; }

  // May add preloads to a consumer that is about to start.
  std::function<void(Consumer&)> before_launch = [](Consumer&) {};
  // Takes the variables of a consumer's proxies, and returns new values for the inherited ones that mean
  // them.
  std::function<Variables(const Variables&)> redirect = [](const Variables&) { return Variables(); };
  bool may_lack_tables = true;      // no start has followed a failed --setup yet
  bool may_have_old_work = true;    // no run has finished the work that was due before the trial
  StoreWatch stores{*this};         // read together with the effects and the totals
  bool has_exited_cleanly = false;  // the last process that ended by itself had status 0
  std::size_t closed_runs = 0;      // this many runs keep the counts that they have
  bool is_probing = false;          // the consumer is paused while its effects are counted, so it is not idle
  ScriptSettings scripts;
  Millis start_limit = std::max(Timeouts::kStart, options.wait);

 private:
  [[nodiscard]] bool has_totals() const;
  bool record_output(const EffectCommand& command, const std::string& output);

  const ProcessGuard& guard_;
  Attach attach_;
  asio::signal_set exits_{loop.io(), SIGCHLD};
  std::unique_ptr<OutputCapture> output_ = std::make_unique<OutputCapture>(loop);
  std::optional<std::string> output_at_first_exit_;  // in the fault-free run; a restart would repeat it
  Launch program_{options.command, {}, output_->descriptor()};
  std::vector<SpringDocument> spring_documents_ = spring_documents(options);
  std::vector<ConsumerPointer> all_;
  ConsumerPointer current_;
  std::vector<EffectCommand> effect_commands_ = effect_commands(options);
  std::map<std::string, double> totals_, totals_at_start_;
  Run* totals_run_ = nullptr;
};

}  // namespace ackboard::trial
