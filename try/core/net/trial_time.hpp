// The time that a trial's consumer, servers and mocks see: real time plus what the trial has skipped. A
// process runs one trial at a time, and only SharedClock changes the offset.
#pragma once

#include <chrono>
#include <ctime>

#include "try/core/timeouts.hpp"

namespace ackboard::trial {

inline Elapsed skipped_time{0};
inline Elapsed last_write_at{0};  // of write_bytes(), through which each proxy forwards; on the trial's clock

// A point on the trial's monotonic clock.
inline Elapsed trial_now() { return std::chrono::steady_clock::now().time_since_epoch() + skipped_time; }
inline Millis trial_since(Elapsed time) { return std::chrono::duration_cast<Millis>(trial_now() - time); }

inline Millis trial_unix_millis() {
  return std::chrono::floor<Millis>(std::chrono::system_clock::now().time_since_epoch() + skipped_time);
}
inline std::time_t trial_unix_time() {
  return std::chrono::floor<std::chrono::seconds>(trial_unix_millis()).count();
}

}  // namespace ackboard::trial
