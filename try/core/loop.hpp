// The event loop of a trial. All that is seen passes through this one, so it has one order, and a fault hits
// exactly one moment of it.
#pragma once

// clang-format off
#include <utility>  // before Boost 1.74, which forgets it
// clang-format on

#include <algorithm>
#include <boost/asio.hpp>
#include <chrono>
#include <vector>

namespace ackboard::trial {

namespace asio = boost::asio;
using asio::ip::tcp;
using LoopClock = std::chrono::steady_clock;

template <class T = void>
using Task = asio::awaitable<T>;

inline constexpr asio::use_awaitable_t<> kAwait{};

// Something has changed: whoever waits for anything looks again.
class Bell {
 public:
  explicit Bell(asio::io_context& loop) : loop_(loop) {}

  void ring() {
    for (asio::steady_timer* timer : waiting_) timer->cancel();
  }

  // Until it rings, or until then.
  Task<> wait(LoopClock::time_point until) {
    asio::steady_timer timer(loop_, until);
    waiting_.push_back(&timer);
    boost::system::error_code rung;
    co_await timer.async_wait(asio::redirect_error(kAwait, rung));
    waiting_.erase(std::find(waiting_.begin(), waiting_.end(), &timer));
  }

 private:
  asio::io_context& loop_;
  std::vector<asio::steady_timer*> waiting_;
};

}  // namespace ackboard::trial
