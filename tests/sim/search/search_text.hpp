// The results of a search as text, so that a failed comparison shows what differs.
#pragma once

#include <algorithm>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include "sim/search/search.hpp"

namespace ackboard::testing {

inline std::string text_of_breaks(const std::vector<Break>& breaks) {
  std::ostringstream text;
  for (const Break& each : breaks) {
    text << "goal " << std::hex << each.bit << std::dec << (each.is_timing ? " in a timing:" : ":");
    for (const auto& [point, amount, at] : each.faults) {
      text << " question " << static_cast<int>(point.question) << " what " << int{point.what} << " after "
           << point.after << " step " << int{point.step} << " place " << point.place << " job "
           << index(point.job) << " copy " << point.copy << " number " << point.number << " request "
           << int{point.request} << " for " << amount.count() << " at " << (at - kStart).count() << ';';
    }
    for (const std::uint64_t count : each.also_broken) text << ' ' << count;
    text << '\n';
  }
  return text.str();
}

// One line for each depth, and one for each set of places.
template <class Depths>
std::string text_of_depths(const Depths& depths) {
  std::ostringstream text;
  for (const auto& depth : depths) {
    text << depth.schedules << ' ' << depth.broken << '\n';
    std::map<std::vector<FaultPlace>, SafeAndBroken> by_name;
    for (const auto& [faults, count] : depth.places) {
      std::vector<FaultPlace> names = faults;
      std::sort(names.begin(), names.end());
      by_name[names] = count;
    }
    for (const auto& [faults, count] : by_name) {
      for (const FaultPlace& fault : faults) text << fault.kind << ' ' << fault.place << "; ";
      text << count.safe << ' ' << count.broken << '\n';
    }
  }
  return text.str();
}

// All of the result except the number of simulated states, which a reduction may lower.
inline std::string text_of_search(const SearchResult& result) {
  return text_of_depths(result.depths) + text_of_breaks(result.breaks) + "timings " +
         std::to_string(result.timings.safe) + ' ' + std::to_string(result.timings.broken) +
         (result.exhausted ? "\nexhausted\n" : "\nnot exhausted\n") + result.fault;
}

inline std::string text_of_states(const SearchResult& result) {
  std::string text;
  for (const SearchDepth& depth : result.depths) text += std::to_string(depth.states) + ' ';
  return text;
}

// The first line at which two texts differ, from both. Empty if they are equal.
inline std::string first_difference(const std::string& left, const std::string& right) {
  std::istringstream lefts(left), rights(right);
  for (;;) {
    std::string one, other;
    const bool has_one = !std::getline(lefts, one).fail(), has_other = !std::getline(rights, other).fail();
    if (one != other || has_one != has_other) return one.append("\n  versus\n").append(other);
    if (!has_one) return {};
  }
}

}  // namespace ackboard::testing
