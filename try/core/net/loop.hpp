// The event loop of a trial, with its clock. Every event passes through it, so events have a single order and
// a fault hits exactly one of them.
#pragma once

// clang-format off
#include <utility>  // before Boost 1.74, which forgets it
// clang-format on

#include <boost/asio.hpp>

#include "try/core/timeouts.hpp"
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
  [[nodiscard]] Elapsed now() const { return LoopClock::now() - start_; }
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

  // Wakes every task in changed(), so that it checks its condition again.
  void notify() {
    for (asio::steady_timer* timer : waiting_) timer->cancel();
  }

  Task<> changed(Elapsed at_most = Timeouts::kPoll) {
    asio::steady_timer timer(io_, at_most);
    waiting_.push_back(&timer);
    ErrorCode notified;
    co_await timer.async_wait(asio::redirect_error(kAwait, notified));
    std::erase(waiting_, &timer);
  }

  Task<> sleep(Millis time) {
    asio::steady_timer timer(io_, time);
    co_await timer.async_wait(kAwait);
  }

 private:
  LoopClock::time_point start_ = LoopClock::now();
  Ending ending_;
  asio::io_context io_{1};
  std::vector<asio::steady_timer*> waiting_;
};

}  // namespace ackboard::trial
