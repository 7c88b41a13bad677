// A contract stores a time by its distance in days: "{now}+30d" from the present, or "{old}+30d" from the
// column's old value.
#pragma once

#include "try/core/compare/fact.hpp"

namespace ackboard::trial {

struct TimeDistance {
  bool is_from_old_value = false;
  double days = 0;

  [[nodiscard]] std::string value() const;   // as a contract has it
  [[nodiscard]] std::string phrase() const;  // "30 days ahead", "30 days later"
};

// Returns nothing for any other value of a contract.
std::optional<TimeDistance> time_distance_in(const std::string& value);
// Returns nothing if the column has no such distance. The row has the changes of this many `payments`.
std::optional<TimeDistance> distance_of(const FactColumn& column, bool is_from_old_value, double payments);
bool has_distance(const FactColumn& column, const TimeDistance& wanted, double payments);

// The changes of a column in the runs without faults, each with its number of payments.
using TimeSamples = std::vector<std::pair<FactColumn, double>>;
// The distance that a review proposes. A fixed date gets none, as far as it can be recognized.
std::optional<TimeDistance> proposed_distance(const TimeSamples& samples);

}  // namespace ackboard::trial
