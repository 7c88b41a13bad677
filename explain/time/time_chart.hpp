// What a front end shows of a missed time goal besides its headline.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/time.hpp"

namespace ackboard {

struct TimeChart {
  static constexpr std::size_t kMostBars = 5;
  struct Bar {
    std::string label;  // "50.3 s waiting for a worker"
    Duration time{};
    bool is_cause = false;
  };
  std::string title{};
  std::vector<Bar> bars{};                   // empty unless a time goal was missed
  std::vector<std::string> notes{};          // further experiments, and the bars as a sentence
  std::vector<std::uint64_t> queue_peaks{};  // in equal slices of `queue_span`
  Duration queue_span{};
};

}  // namespace ackboard
