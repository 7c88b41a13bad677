// Where the real time of a trial went. This is plain data.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>

namespace ackboard::trial {

// Those from `quiet` on are waits, each with its reason.
enum class TimeSink : std::uint8_t {
  start,
  consumer,  // it or a server is at work
  command,   // of an option, or the start of a temporary server
  ackboard,  // its processor time, and its snapshots
  quiet,     // only an idle consumer shows that its work is over
  blocked,   // the other message of a race neither finishes nor shows what it waits for
  retry,     // a lease or a queue holds the payment back
  late_work,
  timer,  // a fault may have set one, or a relay has one
};

struct TimeSpent {
  std::map<TimeSink, std::chrono::milliseconds> uses;
  std::size_t starts = 0;
  bool is_sum = false;  // of the copies of --parallel

  void add(const TimeSpent& copy) {
    for (const auto& [use, time] : copy.uses) uses[use] += time;
    starts += copy.starts;
    is_sum = true;
  }
};

}  // namespace ackboard::trial
