// Between two stated percentiles, the logarithm of a latency is linear in the normal quantile. So two
// percentiles give a log-normal distribution. Only +, -, * and / are used, which round the same everywhere.
#include "sim/delay.hpp"

#include <algorithm>

#include "sim/random.hpp"

namespace ackboard {
namespace {

constexpr double kLogOfTwo = 0.6931471805599453;

// Precondition: x >= 1. Halves x until it is below 2, then sums the series of 2 artanh((x - 1) / (x + 1)).
double natural_log(double x) {
  double halvings = 0;
  while (x >= 2) {
    x /= 2;
    ++halvings;
  }
  const double y = (x - 1) / (x + 1);
  double sum = 0;
  for (int odd = 25; odd > 0; odd -= 2) sum = sum * y * y + 1.0 / odd;
  return halvings * kLogOfTwo + 2 * y * sum;
}

// Sums the Taylor series for x / 1024, and squares the result ten times. Durations lie within e^-50 to e^50.
double natural_exp(double x) {
  const double small = std::clamp(x, -50.0, 50.0) / 1024;
  double result = 1;
  for (int term = 9; term > 0; --term) result = 1 + result * small / term;
  for (int squaring = 0; squaring < 10; ++squaring) result *= result;
  return result;
}

// Rejection sampling from two exponentials (Devroye, Non-Uniform Random Variate Generation, II.3).
double standard_normal(const Stream& stream, DrawKey key, std::uint32_t first, std::uint64_t& draws) {
  constexpr std::uint32_t kRoomForOneValue = 64;
  ++draws;
  const bool is_negative = (stream.bits(key.job, key.attempt, first) & 1U) != 0;
  for (std::uint32_t at = first + kRoomForOneValue;; at += 2 * kRoomForOneValue) {
    const double x = stream.exponential(key.job, key.attempt, at, draws);
    const double y = stream.exponential(key.job, key.attempt, at + kRoomForOneValue, draws);
    if (2 * y >= (x - 1) * (x - 1)) return is_negative ? -x : x;
  }
}

// The first and the last segment continue beyond the stated percentiles.
Duration latency_at(const Delay& delay, double z) {
  std::size_t low = 0, high = 0;
  for (std::size_t at = 1; at < kPercentiles.size() && (high == 0 || z > kPercentiles[high].z); ++at) {
    if (delay.percentiles[at] == Duration::zero()) continue;
    low = high;
    high = at;
  }
  const double ratio = static_cast<double>(delay.percentiles[high].count()) /
                       static_cast<double>(delay.percentiles[low].count());
  const double share = (z - kPercentiles[low].z) / (kPercentiles[high].z - kPercentiles[low].z);
  const Duration latency = scaled(delay.percentiles[low], natural_exp(share * natural_log(ratio)));
  const Duration most = delay.percentiles.back();
  return most == Duration::zero() ? latency : std::min(latency, most);
}

}  // namespace

Duration draw_delay(const Delay& delay, const Stream& stream, DrawKey key, std::uint64_t& draws) {
  const std::uint32_t first = std::uint32_t{key.use} << 16U;
  if (delay.is_fixed()) return delay.mean;
  if (delay.shape == Delay::Shape::exponential)
    return scaled(delay.mean, stream.exponential(key.job, key.attempt, first, draws));
  return latency_at(delay, standard_normal(stream, key, first, draws));
}

}  // namespace ackboard
