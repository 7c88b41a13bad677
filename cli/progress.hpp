// While runs go on: a line that says how far they are, and Ctrl-C.
#pragma once

#include <chrono>
#include <condition_variable>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <ostream>
#include <string>
#include <thread>
#include <vector>

#include "cli/console.hpp"
#include "sim/time.hpp"
#include "verdict/context.hpp"
#include "verdict/run/scenario_run.hpp"

namespace ackboard {

// Says how far the work is. On a terminal that is a line that is drawn again and again, if the work takes
// longer than a second, and erased when it goes; anywhere else, such as in the log of a pipeline, a new line
// now and then. Written by a thread of its own, so that it moves while a run does not.
class ProgressLine {
 public:
  // What it says after so long; one line without a line break. Called by the writing thread.
  using Text = std::function<std::string(std::chrono::milliseconds passed)>;

  ProgressLine(const Console& console, Text text);
  ~ProgressLine();
  ProgressLine(const ProgressLine&) = delete;
  ProgressLine& operator=(const ProgressLine&) = delete;

  // Prints a line that stays, unless progress is not shown.
  void announce(const std::string& line);
  // Shows something that the result will repeat. A terminal erases it with the progress line.
  void preview(const std::string& line);

 private:
  using Clock = std::chrono::steady_clock;

  void erase();
  void draw_previews(std::size_t columns);
  void redraw_until_stopped(std::unique_lock<std::mutex>& lock, std::size_t columns);
  void add_lines_until_stopped(std::unique_lock<std::mutex>& lock);
  [[nodiscard]] std::chrono::milliseconds passed() const;

  std::ostream& stream_;
  Text text_;
  ProgressShown shown_;
  Clock::time_point start_ = Clock::now();
  bool started_ = false, stopped_ = false;  // guarded by fork_lock()
  std::vector<std::string> previews_;       // guarded by fork_lock()
  std::condition_variable changed_;
  std::thread writer_;
};

// What fits of a line of progress into that many columns: without its last clauses, then without its bar. A
// line that the terminal breaks could not be erased.
std::string fitted_progress(std::string text, std::size_t columns);

// How long it takes until the next line where there is no terminal: 5 s at first, later less often.
std::chrono::milliseconds pause_between_lines(std::chrono::milliseconds passed);

// The context of a command: signals interrupt it, and the clock of its budget starts now.
Context command_context(std::uint32_t threads = 1, std::optional<Duration> budget = {});

// Shows the progress of an operation that is given context(), for as long as this object lives.
class WatchedWork {
 public:
  using Text = std::function<std::string(const WorkDone&, std::chrono::milliseconds passed)>;

  WatchedWork(const Console& console, Context context, Text text);

  [[nodiscard]] const Context& context() const { return context_; }

 private:
  std::mutex mutex_;
  WorkDone work_;  // guarded by mutex_
  Context context_;
  ProgressLine line_;
};

WatchedWork::Text progress_of_runs(std::size_t runs);
ScenarioResult run_with_progress(const Scenario& scenario, const RunnerOptions& options,
                                 const Console& console);

// "[#####.....] run 3 of 6, 4 s". `thousandths`: of the run that goes on.
std::string progress_text(std::size_t finished, std::size_t thousandths, std::size_t runs,
                          std::size_t seconds);

// "[#####...............] fault 10 of about 36, 3 s, about 9 s left". The bar keeps its length when `all`
// grows.
class TrialProgress {
 public:
  std::string text(std::size_t done, std::size_t all, std::chrono::milliseconds passed);
  // For the runs after a failure that ends the trial.
  static std::string last_text(std::chrono::milliseconds passed);

 private:
  std::size_t thousandths_ = 0, done_ = 0;
  std::chrono::milliseconds run_start_{0};  // when `done` last changed
  std::chrono::milliseconds baseline_{0};   // the time before the first fault
};

// "about 9 s left".
std::string time_left_text(std::chrono::milliseconds left);

// "[#####...............]": `done` of `all`.
std::string bar_text(std::uint64_t done, std::uint64_t all);

// Ctrl-C, SIGTERM and SIGHUP while runs go on: the first one asks to stop as soon as possible, so that what
// is known can be printed. Ctrl-C once more ends the process at once. A second SIGTERM does not,
// because `timeout` sends one to the process and one to its group.
//
// True once one of them has come while a watch stood.
bool interrupted();

// A trial first cleans up its queue. Both times are below the 10 s after which `docker stop` sends SIGKILL.
inline constexpr std::chrono::seconds kStopTime{4}, kTrialStopTime{8};

// Watches these signals while it lives. At most one at a time. If it still lives `stop_time` after a signal,
// the process exits without its results.
class InterruptWatch {
 public:
  explicit InterruptWatch(std::chrono::seconds stop_time = kStopTime);
  ~InterruptWatch();
  InterruptWatch(const InterruptWatch&) = delete;
  InterruptWatch& operator=(const InterruptWatch&) = delete;

 private:
  struct sigaction before_interrupt_ {};
  struct sigaction before_termination_ {};
  struct sigaction before_hangup_ {};
  struct sigaction before_alarm_ {};
};

}  // namespace ackboard
