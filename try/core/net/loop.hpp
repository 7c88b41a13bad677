// The event loop of a trial, with its clock. Every event passes through it, so events have a single order and
// a fault hits exactly one of them.
#pragma once

// clang-format off
#include <utility>  // before Boost 1.74, which forgets it
// clang-format on

#include <boost/asio.hpp>

#include "try/core/net/time_sheet.hpp"
#include "try/core/net/trial_time.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

namespace asio = boost::asio;
using asio::ip::tcp;
using LoopClock = std::chrono::steady_clock;
using ErrorCode = boost::system::error_code;

template <class T = void>
using Task = asio::awaitable<T>;

inline constexpr asio::use_awaitable_t<> kAwait{};

class Loop {
 public:
  asio::io_context& io() { return io_; }
  [[nodiscard]] Elapsed now() const { return fake_now_ ? *fake_now_ : LoopClock::now() - start_; }
  [[nodiscard]] Elapsed now_with_skips() const { return now() + skipped_time; }
  [[nodiscard]] Millis since(Elapsed time) const { return std::chrono::duration_cast<Millis>(now() - time); }

  // Ends the trial early. Only the first reason is kept, because it causes the others.
  void fail(TrialEnd end, std::string error = "", std::string output = "", std::string nearest = "") {
    if (is_ok()) ending_ = {end, std::move(error), std::move(nearest), std::move(output)};
  }
  void refuse(std::string error) { fail(TrialEnd::bad_input, std::move(error)); }
  [[nodiscard]] bool is_ok() const { return ending_.end == TrialEnd::tried; }
  [[nodiscard]] const Ending& ending() const { return ending_; }

  // An exception in the task leaves io().run().
  void spawn(Task<> task) {
    asio::co_spawn(io_, std::move(task), [](const std::exception_ptr& exception) {
      if (exception) std::rethrow_exception(exception);
    });
  }

  // Runs a task before a trial, or beside it, and blocks until that has ended.
  void run_alone(Task<> task, const std::function<bool()>& interrupted) {
    spawn(std::move(task));
    while (!io_.stopped() && !interrupted()) io_.run_for(Timeouts::kPoll);
  }

  // Wakes every task in changed(), so that it checks its condition again.
  void notify() {
    for (const Sleeper* const each : sleepers_) {
      if (each->wakes_on_change) each->timer->cancel();
    }
  }

  Task<> changed(Elapsed at_most = Timeouts::kPoll) { return pause(at_most, true); }
  Task<> sleep(Millis time) { return pause(time, false); }
  Task<> sleep(Millis time, TimeSink reason) {
    const TimeBooking booking(reason);
    co_await pause(time, false);
  }

  void handle_one_event() {
    io_.run_one();
    ++events_;
  }

  // Lets the events that are ready run. Returns true if there was none. The first turn polls the sockets, and
  // what that finds runs before the second.
  Task<bool> yield() {
    const std::size_t before = events_;
    co_await asio::post(io_, kAwait);
    co_await asio::post(io_, kAwait);
    co_return events_ == before + 2;
  }

  // Like io().run(), for tests: whenever all tasks wait, the clock jumps to the end of the shortest wait.
  void run_with_fake_clock() {
    fake_now_ = fake_now_.value_or(Elapsed(0));
    io_.restart();
    for (io_.poll(); !sleepers_.empty() && !io_.stopped(); io_.poll()) {
      const Sleeper* const next = std::ranges::min(sleepers_, {}, &Sleeper::due);
      fake_now_ = std::max(*fake_now_, next->due);
      next->timer->cancel();
    }
  }

 private:
  struct Sleeper {
    asio::steady_timer* timer;
    Elapsed due;
    bool wakes_on_change;
  };

  Task<> pause(Elapsed time, bool wakes_on_change) {
    asio::steady_timer timer(io_, fake_now_ ? Elapsed(std::chrono::hours(24)) : time);
    const Sleeper sleeper{&timer, now() + time, wakes_on_change};
    sleepers_.push_back(&sleeper);
    ErrorCode woken;
    co_await timer.async_wait(asio::redirect_error(kAwait, woken));
    std::erase(sleepers_, &sleeper);
  }

  std::optional<Elapsed> fake_now_;
  LoopClock::time_point start_ = LoopClock::now();
  std::size_t events_ = 0;
  Ending ending_;
  asio::io_context io_{1};
  std::vector<const Sleeper*> sleepers_;
};

}  // namespace ackboard::trial
