// The file through which Ackboard and the processes of a trial share one clock. Both sides map it. The
// preload includes this header too, so it needs no library.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace ackboard::trial {

// The path of the file, and the seconds that one process adds to the date on top of the shared offset.
inline constexpr const char *kClockVariable = "ACKBOARD_CLOCK", *kClockAheadVariable = "ACKBOARD_CLOCK_AHEAD";
// Makes a waiting thread look at the clock again. It is a real-time signal that no common runtime uses.
inline constexpr int kClockSignal = 59;
inline constexpr std::int64_t kNoDeadline = INT64_MAX;

// A timer that the kernel counts down in real time. All values are nanoseconds.
struct SharedTimer {
  std::atomic<std::int64_t> deadline;  // on the trial's monotonic clock; 0 if the timer is not set
  std::atomic<std::int64_t> offset;    // when it was handed to the kernel; it is late by any later advance
};

struct ThreadTimers {
  std::atomic<std::int32_t> thread;
  SharedTimer wait, alarm;
};

// From this Unix time of the real clock on, the trial's clock had this offset. File times are converted so.
struct ClockStep {
  std::int64_t real_time, offset;
};

// The file is sparse, so only the pages in use take space.
struct ClockFile {
  static constexpr std::size_t kThreadSlots = 1U << 18U, kMostSteps = 1U << 22U;

  // Two threads rarely share a slot. One of them then seems to be in an unknown wait, which stops the
  // skipping.
  ThreadTimers& timers_of(std::int32_t thread) {
    return threads[static_cast<std::size_t>(thread) % kThreadSlots];
  }

  std::atomic<std::int64_t> offset;  // it must come first, where the code for Go reads it
  std::atomic<std::size_t> step_count;
  std::atomic<bool> has_kernel_timer;  // a process has set a timer that the preload cannot shorten
  ThreadTimers threads[kThreadSlots];
  ClockStep steps[kMostSteps];
};

}  // namespace ackboard::trial
