// Reads one --vary option: a path in the scenario, and the values that a sweep gives it.
#pragma once

#include <cstddef>
#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "io/text/unit_text.hpp"

namespace ackboard {

inline constexpr std::size_t kMostSweepRows = 10'000;

struct SweepAxis {
  std::string path;
  std::vector<std::string> values;  // each as --set takes it
};

// Reads "PATH=VALUES". The values are separated by commas. Each is a single value or a range: "1..8",
// "5s..30s:5s" with a step, or "1..64:x2" with a factor.
std::expected<SweepAxis, std::string> parse_axis(std::string_view text);

}  // namespace ackboard
