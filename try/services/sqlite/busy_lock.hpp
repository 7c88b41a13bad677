// Makes one SQLite statement fail with "database is locked", without the wait for its busy timeout.
//
// SQLite's busy handler alternates between the lock and a short sleep, and adds up the durations that it
// asked for instead of reading a clock (sqliteDefaultBusyCallback in main.c). So it gives up at once if each
// lock is refused and each sleep is interrupted.
#pragma once

#include <sys/types.h>

#include "try/core/history.hpp"

namespace ackboard::trial {

class BusyLock {
 public:
  // The thread's first attempt at the lock has just been refused.
  BusyLock(pid_t thread, const Job& job) : thread_(thread), job_(&job), delivery_(job.attempts) {}

  // Whether the thread is still in the delivery that met the error.
  [[nodiscard]] bool applies_to(pid_t thread) const {
    return thread == thread_ && job_->attempts == delivery_;
  }

  // Returns true if the sleep belongs to the busy handler, and must be interrupted.
  bool skips_sleep(std::optional<Elapsed> duration) {
    // Without usleep(), SQLite sleeps in whole seconds.
    const bool is_short = duration && (*duration <= kLongestStep || *duration == std::chrono::seconds(1));
    may_retry_ = is_short && !has_slept_;
    has_slept_ = true;
    if (may_retry_) skipped_ += std::max<Elapsed>(*duration, Millis(1));
    return may_retry_;
  }

  // Returns true if the attempt is the busy handler's. Any other attempt is a new statement.
  bool refuses_lock() {
    has_slept_ = false;
    return std::exchange(may_retry_, false) && !is_outlasted();
  }

  [[nodiscard]] bool is_outlasted() const { return skipped_ > kLongestTimeout; }

 private:
  static constexpr Millis kLongestStep{100}, kLongestTimeout{61'000};

  pid_t thread_;
  const Job* job_;
  std::uint32_t delivery_;
  Elapsed skipped_{0};
  bool has_slept_ = false, may_retry_ = false;  // since the last attempt
};

}  // namespace ackboard::trial
