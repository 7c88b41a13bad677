// Divides the real time of a trial among its uses. Each moment counts once, also if waits overlap.
#pragma once

#include <ctime>

#include "try/core/time_spent.hpp"
#include "try/core/timeouts.hpp"

namespace ackboard::trial {

class TimeSheet {
 public:
  // The time so far that Ackboard has neither computed in nor booked.
  [[nodiscard]] Elapsed mark() const { return real_time() - processor_time() - all_booked_; }

  // Books what has passed since the mark, except for what has been booked meanwhile.
  void book(TimeSink use, Elapsed since) {
    const Elapsed time = std::max(mark() - since, Elapsed(0));
    booked_[use] += time;
    all_booked_ += time;
  }

  // The time that nobody has booked is the consumer's.
  [[nodiscard]] TimeSpent spent() const {
    std::map<TimeSink, Elapsed> uses = booked_;
    uses[TimeSink::ackboard] += processor_time() - first_processor_time_;
    uses[TimeSink::consumer] += std::max(mark() - first_mark_, Elapsed(0));
    TimeSpent spent{{}, starts};
    for (const auto& [use, time] : uses) spent.uses[use] = std::chrono::floor<Millis>(time);
    return spent;
  }

  std::size_t starts = 0;

 private:
  static Elapsed real_time() { return std::chrono::steady_clock::now().time_since_epoch(); }
  static Elapsed processor_time() {
    timespec time{};
    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &time);
    return std::chrono::seconds(time.tv_sec) + Elapsed(time.tv_nsec);
  }

  std::map<TimeSink, Elapsed> booked_;
  Elapsed all_booked_{0}, first_processor_time_ = processor_time(), first_mark_ = mark();
};

// A process runs one trial at a time.
inline TimeSheet& time_sheet() {
  static TimeSheet sheet;
  return sheet;
}

// Books the time until the end of its scope.
class TimeBooking {
 public:
  explicit TimeBooking(TimeSink use) : use_(use) {}
  ~TimeBooking() { time_sheet().book(use_, since_); }
  TimeBooking(const TimeBooking&) = delete;
  TimeBooking& operator=(const TimeBooking&) = delete;

 private:
  TimeSink use_;
  Elapsed since_ = time_sheet().mark();
};

}  // namespace ackboard::trial
