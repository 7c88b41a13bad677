// The result of one run as data, so that a test does not depend on the judge's sentences.
#pragma once

#include <ostream>

#include "try/core/judge/acceptance.hpp"
#include "try/core/judge/end_state.hpp"
#include "try/core/judge/findings.hpp"

namespace ackboard::trial::end_state_test {

struct Result {
  Outcome outcome = Outcome::holds;
  std::set<std::pair<Allowance, std::string>> places{};  // "orders" or "orders.status"

  friend bool operator==(const Result&, const Result&) = default;

  friend std::ostream& operator<<(std::ostream& out, const Result& result) {
    out << std::array{"passes", "twice", "lost", "inconclusive"}.at(static_cast<std::size_t>(result.outcome));
    for (const auto& [kind, place] : result.places) out << ", " << place << ' ' << name_of(kind);
    return out;
  }
};

inline Result passes() { return {}; }
inline Result too_much(const std::string& place) { return {Outcome::twice, {{Allowance::extra, place}}}; }
inline Result too_little(const std::string& place) { return {Outcome::lost, {{Allowance::missing, place}}}; }
inline Result wrong(const std::string& place) { return {Outcome::lost, {{Allowance::different, place}}}; }
inline Result unpaid(const std::string& place) { return {Outcome::lost, {{Allowance::declined, place}}}; }
inline Result unclear(Allowance kind, const std::string& place) {
  return {Outcome::inconclusive, {{kind, place}}};
}

// `row` is the judgment of the run. The places are those that decided it.
inline Result result_of(const History& history, const Run& run, const TrialRow& row) {
  Result result{row.outcome};
  for (const Deviation& each : unaccepted_deviations(history, run)) {
    if (is_damage(history, each) == is_break(row.outcome)) result.places.emplace(each.kind, each.name());
  }
  if (row.outcome == Outcome::holds && !result.places.empty()) result.outcome = Outcome::inconclusive;
  return result;
}

}  // namespace ackboard::trial::end_state_test
