// Draws that depend on what they are for, and on nothing else.
//
// A draw is a pure function of (seed, hash of a part's name, purpose, job, attempt, index). There is no
// state: a part, a fault or a variant that is added never shifts the draws of another, so two variants meet
// the same arrivals and the same latencies, and a difference between them has a cause on the board.
//
// The generator is Philox 2x64 with 6 rounds (Salmon, Moraes, Dror, Shaw: "Parallel random numbers: as easy
// as 1, 2, 3", SC 2011, table 2: the fewest rounds that pass BigCrush).
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "sim/ids.hpp"
#include "sim/time.hpp"
#include "sim/ziggurat.hpp"

namespace ackboard {

// What a draw is for. The numbers enter every draw, so they are never changed or reused.
enum class Purpose : std::uint8_t { arrival = 1, handling = 2, fault = 3, unseed = 4, test = 5, latency = 6 };

std::uint64_t hash_name(std::string_view name);

// Philox 2x64, as section 3.3 of the paper defines it.
template <int Rounds>
constexpr std::array<std::uint64_t, 2> philox(std::array<std::uint64_t, 2> counter, std::uint64_t key) {
  __extension__ using Wide = unsigned __int128;
  constexpr std::uint64_t kMultiplier = 0xD2B74407B1CE6E93U;
  constexpr std::uint64_t kKeyStep = 0x9E3779B97F4A7C15U;
  for (int round = 0; round < Rounds; ++round, key += kKeyStep) {
    const Wide product = Wide{kMultiplier} * counter[0];
    counter = {static_cast<std::uint64_t>(product >> 64U) ^ key ^ counter[1],
               static_cast<std::uint64_t>(product)};
  }
  return counter;
}

// The draws of one part for one purpose. Made once for each run; then a draw costs one block of Philox.
class Stream {
 public:
  Stream() = default;
  Stream(std::uint64_t seed, std::uint64_t name_hash, Purpose purpose);

  // 64 uniform bits. `attempt` and `index` tell apart the draws for one job.
  [[nodiscard]] std::uint64_t bits(std::uint64_t job, std::uint32_t attempt, std::uint32_t index) const {
    return philox<6>({job, (std::uint64_t{attempt} << 32) | index}, key_)[0];
  }

  // Exponential with mean 1, by ziggurat with constant tables. A rejected candidate draws again with the next
  // index, so `index` should leave room: the draws of one value use consecutive indices from it.
  // `draws` grows by the number of draws made.
  [[nodiscard]] double exponential(std::uint64_t job, std::uint32_t attempt, std::uint32_t index,
                                   std::uint64_t& draws) const {
    return exponential_from([&](std::uint32_t drawn) { return bits(job, attempt, index + drawn); }, draws);
  }

 private:
  std::uint64_t key_ = 0;
};

// `mean` times an exponential of mean 1, rounded down to a nanosecond, at most kLongestDuration.
inline Duration scaled(Duration mean, double exponential) {
  const double nanoseconds = static_cast<double>(mean.count()) * exponential;
  const auto longest = static_cast<double>(kLongestDuration.count());
  return nanoseconds < longest ? Duration{static_cast<std::int64_t>(nanoseconds)} : kLongestDuration;
}

}  // namespace ackboard
