#include "levels/level/range_stops.hpp"

#include <cstdint>
#include <iterator>
#include <set>

namespace ackboard {
namespace {

constexpr std::int64_t kLargestRoundStop = 1'000'000'000'000'000'000;
constexpr std::int64_t kEveryCountUpTo = 10;

// Adds 1, 2, 5, 10, 20, 50 and so on, and every small count, as far as they lie between `low` and `high`.
void add_round_stops(std::set<std::int64_t>& stops, std::int64_t low, std::int64_t high, bool is_count) {
  const auto add = [&](std::int64_t stop) {
    if (stop >= low && stop <= high) stops.insert(stop);
  };
  for (std::int64_t count = 1; is_count && count <= kEveryCountUpTo; ++count) add(count);
  for (std::int64_t power = 1; power < kLargestRoundStop; power *= 10) {
    for (const std::int64_t factor : {1, 2, 5}) add(factor * power);
  }
}

}  // namespace

std::vector<Value> range_stops(const ChangeRule& rule, const std::vector<Value>& used) {
  std::set<std::int64_t> stops;
  const auto add = [&](const Value& value) {
    if (const auto amount = amount_of(value)) stops.insert(*amount);
  };
  add(rule.least);
  add(rule.most);
  add(rule.spec->standard);
  for (const Value& value : used) add(value);
  // Where the range is open, the sample reaches a factor of ten beyond the finite amounts known so far.
  const auto first = stops.upper_bound(0), end = stops.lower_bound(kLargestRoundStop / 10);
  const std::int64_t smallest = first == end ? 1 : *first, largest = first == end ? 1 : *std::prev(end);
  add_round_stops(stops, smallest / 10, largest * 10, rule.spec->type == ParamType::count);

  std::vector<Value> values;
  for (const std::int64_t stop : stops) {
    const Value value = rule.spec->type == ParamType::duration ? Value{Duration{stop}} : Value{stop};
    if (is_in_range(rule, value)) values.push_back(value);
  }
  return values;
}

}  // namespace ackboard
