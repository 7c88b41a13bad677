#include "cli/progress.hpp"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <string_view>
#include <system_error>
#include <utility>

#include "io/fork_lock.hpp"
#include "report/text/result_text.hpp"
#include "verdict/exit_status.hpp"

namespace ackboard {
namespace {

using namespace std::chrono_literals;

constexpr auto kPatience = 1s;  // what takes less shows nothing
constexpr auto kRedraw = 250ms;
constexpr std::size_t kWhole = 1000;  // thousandths of a run
constexpr std::string_view kEraseLine = "\r\x1b[K", kEraseBelow = "\x1b[J";

// Whether previews stand below the cursor. A signal handler erases them before it writes.
std::atomic<bool> has_lines_below{false};

}  // namespace

ProgressLine::ProgressLine(const Console& console, Text text)
    : stream_(console.error), text_(std::move(text)), shown_(console.progress) {
  if (console.progress == ProgressShown::never) return;
  try {
    writer_ = std::thread([this, shown = console.progress, columns = console.error_style.columns] {
      std::unique_lock lock(fork_lock());
      started_ = true;
      changed_.notify_one();
      if (shown == ProgressShown::in_place) {
        redraw_until_stopped(lock, columns);
      } else {
        add_lines_until_stopped(lock);
      }
    });
    // A thread takes locks while it starts, so the caller must not fork before that is over.
    std::unique_lock lock(fork_lock());
    changed_.wait(lock, [this] { return started_; });
  } catch (const std::system_error&) {
    // No thread to be had: the work goes on without a line.
  }
}

ProgressLine::~ProgressLine() {
  if (!writer_.joinable()) return;
  {
    const std::lock_guard lock(fork_lock());
    stopped_ = true;
  }
  changed_.notify_one();
  writer_.join();
}

void ProgressLine::announce(const std::string& line) {
  const std::lock_guard lock(fork_lock());
  if (shown_ == ProgressShown::in_place) erase();
  if (shown_ != ProgressShown::never) stream_ << line << std::endl;
}

void ProgressLine::preview(const std::string& line) {
  constexpr std::size_t kMostPreviews = 3;
  if (shown_ != ProgressShown::in_place) return announce(line);
  const std::lock_guard lock(fork_lock());
  if (previews_.size() < kMostPreviews) previews_.push_back(line);
}

void ProgressLine::erase() { stream_ << kEraseLine << (has_lines_below.exchange(false) ? kEraseBelow : ""); }

// The cursor returns to its line, so erasing can never remove earlier output.
void ProgressLine::draw_previews(std::size_t columns) {
  if (previews_.empty()) return;
  std::string text = "\n";
  for (const std::string& line : previews_) text += one_line("", line, {.columns = columns});
  text.pop_back();
  stream_ << text + "\x1b[" + std::to_string(previews_.size()) + "A\r";
  has_lines_below = true;
}

std::chrono::milliseconds ProgressLine::passed() const {
  return std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - start_);
}

void ProgressLine::redraw_until_stopped(std::unique_lock<std::mutex>& lock, std::size_t columns) {
  if (changed_.wait_for(lock, kPatience, [this] { return stopped_; })) return;
  do {
    erase();
    draw_previews(columns);
    stream_ << fitted_progress(text_(passed()), columns) << std::flush;
  } while (!changed_.wait_for(lock, kRedraw, [this] { return stopped_; }));
  erase();
  stream_ << std::flush;
}

void ProgressLine::add_lines_until_stopped(std::unique_lock<std::mutex>& lock) {
  while (!changed_.wait_for(lock, pause_between_lines(passed()), [this] { return stopped_; })) {
    stream_ << text_(passed()) << std::endl;
  }
}

std::string fitted_progress(std::string text, std::size_t columns) {
  const std::size_t bar = text.starts_with('[') ? bar_text(0, 0).size() + 1 : 0;
  while (text.size() > columns && text.rfind(", ") != text.npos) text.erase(text.rfind(", "));
  if (text.size() > columns) text.erase(0, bar);
  return wrapped(text, columns).front();
}

std::chrono::milliseconds pause_between_lines(std::chrono::milliseconds passed) {
  return std::clamp<std::chrono::milliseconds>(passed / 10, 5s, 60s);
}

Context command_context(std::uint32_t threads, std::optional<Duration> budget) {
  // More threads than the processors can use would only take memory. No result depends on their number.
  Context context{.interrupt = interrupted,
                  .threads = std::min(threads, 4 * std::max(std::thread::hardware_concurrency(), 1U))};
  if (budget) {
    context.spent = [start = std::chrono::steady_clock::now(), all = *budget](std::int64_t percent) {
      return std::chrono::steady_clock::now() - start >= all / 100 * percent;
    };
  }
  return context;
}

WatchedWork::WatchedWork(const Console& console, Context context, Text text)
    : context_(std::move(context)),
      line_(console, [this, text = std::move(text)](std::chrono::milliseconds passed) {
        const std::lock_guard lock(mutex_);
        return text(work_, passed);
      }) {
  if (console.progress == ProgressShown::never) return;
  context_.on_progress = [this](const WorkDone& work) {
    const std::lock_guard lock(mutex_);
    // Threads may report out of order, and the line never goes back.
    if (work.step != work_.step || work.stage != nullptr || work.done > work_.done || work_.done == 0)
      work_ = work;
  };
}

WatchedWork::Text progress_of_runs(std::size_t runs) {
  return [runs](const WorkDone& now, std::chrono::milliseconds passed) {
    const std::uint64_t thousandths = now.all == 0 ? 0 : std::min(now.done, now.all) * kWhole / now.all;
    return progress_text(now.step, static_cast<std::size_t>(thousandths), runs,
                         static_cast<std::size_t>(passed / 1s));
  };
}

ScenarioResult run_with_progress(const Scenario& scenario, const RunnerOptions& options,
                                 const Console& console) {
  const std::size_t runs = scenario.variants.size() *
                           (static_cast<std::size_t>(options.seeds) + std::size_t{options.check_determinism});
  const WatchedWork work(console, command_context(), progress_of_runs(runs));
  return run_scenario(scenario, options, work.context());
}

std::string progress_text(std::size_t finished, std::size_t thousandths, std::size_t runs,
                          std::size_t seconds) {
  const std::string bar = bar_text(finished * kWhole + thousandths, runs * kWhole);
  const std::string time = ", " + std::to_string(seconds) + " s";
  return bar + " run " + std::to_string(std::min(finished + 1, runs)) + " of " + std::to_string(runs) + time;
}

std::string TrialProgress::text(std::size_t done, std::size_t all, std::chrono::milliseconds passed) {
  constexpr std::size_t kFewestForEstimate = 5;
  const std::string time = ", " + std::to_string(passed / 1s) + " s";
  if (all == 0) {
    baseline_ = passed;
    return bar_text(0, kWhole) + " baseline run without faults" + time;
  }
  all = std::max(all, done + 1);
  thousandths_ = std::max(thousandths_, done * kWhole / all);
  std::string text = bar_text(thousandths_, kWhole) + " fault " + std::to_string(done + 1) + " of about " +
                     std::to_string(all) + time;
  if (std::exchange(done_, done) != done) run_start_ = passed;
  if (done < kFewestForEstimate) return text;
  // One slow run says little about the others, but it may take as long again.
  return text + ", " + time_left_text((run_start_ - baseline_) * (all - done) / done + (passed - run_start_));
}

std::string TrialProgress::last_text(std::chrono::milliseconds passed) {
  return bar_text(kWhole - 1, kWhole) + " looking for the line of code, " + std::to_string(passed / 1s) +
         " s";
}

std::string time_left_text(std::chrono::milliseconds left) {
  return "about " +
         (left < 90s ? std::to_string(left / 1s + 1) + " s" : std::to_string((left + 30s) / 1min) + " min") +
         " left";
}

std::string bar_text(std::uint64_t done, std::uint64_t all) {
  constexpr std::size_t width = 20;
  const auto filled = static_cast<std::size_t>(all == 0 ? 0 : width * std::min(done, all) / all);
  return "[" + std::string(filled, '#') + std::string(width - filled, '.') + "]";
}

namespace {

// Set by a signal handler and read by all threads of a search.
std::atomic<bool> interrupt_seen{false};
std::atomic<unsigned> seconds_to_stop{0};
static_assert(std::atomic<bool>::is_always_lock_free);

// Async-signal-safe. It says nothing if a full pipe would block the handler.
void say_from_handler(std::string_view notice) {
  pollfd error{STDERR_FILENO, POLLOUT, 0};
  if (poll(&error, 1, 0) == 0) return;
  for (const std::string_view text : {has_lines_below ? kEraseBelow : "", notice}) {
    [[maybe_unused]] const auto written = write(STDERR_FILENO, text.data(), text.size());
  }
}

// The handler is gone by now, so what is raised ends the process.
extern "C" void on_interrupt(int signal) {
  if (interrupt_seen.exchange(true)) {
    std::raise(signal);
    return;
  }
  alarm(seconds_to_stop);
  say_from_handler("\nackboard: stopping as soon as possible; press Ctrl-C again to quit now\n");
}

extern "C" void on_termination(int) {
  if (interrupt_seen.exchange(true)) return;
  alarm(seconds_to_stop);
  say_from_handler("ackboard: stopping as soon as possible\n");
}

extern "C" void on_stop_time(int) {
  say_from_handler("ackboard: stopped before the results were complete\n");
  _exit(static_cast<int>(ExitStatus::interrupted));
}

void watch_signal(int signal, void (*handler)(int), int flags, struct sigaction& before) {
  struct sigaction action {};
  action.sa_handler = handler;
  action.sa_flags = flags;
  sigemptyset(&action.sa_mask);
  sigaction(signal, &action, &before);
  // Started in the background by a shell: Ctrl-C is meant for somebody else.
  if (before.sa_handler == SIG_IGN) sigaction(signal, &before, nullptr);
}

}  // namespace

bool interrupted() { return interrupt_seen; }

InterruptWatch::InterruptWatch(std::chrono::seconds stop_time) {
  interrupt_seen = false;
  seconds_to_stop = static_cast<unsigned>(stop_time.count());
  watch_signal(SIGALRM, on_stop_time, 0, before_alarm_);
  watch_signal(SIGINT, on_interrupt, static_cast<int>(SA_RESETHAND | SA_RESTART), before_interrupt_);
  watch_signal(SIGTERM, on_termination, SA_RESTART, before_termination_);
  watch_signal(SIGHUP, on_termination, SA_RESTART, before_hangup_);  // its terminal is closed
}

InterruptWatch::~InterruptWatch() {
  sigaction(SIGINT, &before_interrupt_, nullptr);
  sigaction(SIGTERM, &before_termination_, nullptr);
  sigaction(SIGHUP, &before_hangup_, nullptr);
  if (interrupt_seen) alarm(0);
  sigaction(SIGALRM, &before_alarm_, nullptr);
}

}  // namespace ackboard
