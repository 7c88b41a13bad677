// How long something takes: a constant, or a distribution.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "sim/time.hpp"

namespace ackboard {

class Stream;

struct Percentile {
  std::string_view name;
  double z;  // its quantile in the standard normal distribution
};

// The percentiles that a latency may state. `max` counts as p99.99, and also caps the latency.
inline constexpr std::array<Percentile, 7> kPercentiles{{{"p50", 0},
                                                         {"p75", 0.6744897501960817},
                                                         {"p90", 1.2815515655446004},
                                                         {"p95", 1.6448536269514722},
                                                         {"p99", 2.3263478740408408},
                                                         {"p99.9", 3.0902323061678132},
                                                         {"max", 3.7190164854556804}}};

struct Delay {
  enum class Shape : std::uint8_t { fixed, exponential, percentiles };
  Shape shape = Shape::fixed;
  Duration mean{};  // with percentiles, the median
  // In the order of kPercentiles, and zero if not stated. The median and at least one more are stated.
  std::array<Duration, kPercentiles.size()> percentiles{};
  [[nodiscard]] bool is_fixed() const { return shape == Shape::fixed; }
  friend bool operator==(const Delay&, const Delay&) = default;
};

constexpr Delay fixed_delay(Duration duration) { return {Delay::Shape::fixed, duration}; }

// Identifies one draw in a stream. Two draws for the same job and attempt differ in `use`.
struct DrawKey {
  std::uint64_t job = 0;
  std::uint32_t attempt = 0;
  std::uint16_t use = 0;
  friend bool operator==(const DrawKey&, const DrawKey&) = default;
};

// Returns a duration of that distribution, and adds the random numbers that it used to `draws`.
Duration draw_delay(const Delay& delay, const Stream& stream, DrawKey key, std::uint64_t& draws);

}  // namespace ackboard
