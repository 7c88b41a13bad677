// Compares the times in a column with a distance of a contract.
#pragma once

#include "try/core/compare/fact.hpp"
#include "try/core/time_distance.hpp"

namespace ackboard::trial {

// Returns nothing if the column has no such distance. The row has the changes of this many `payments`.
std::optional<TimeDistance> distance_of(const FactColumn& column, bool is_from_old_value, double payments);
bool has_distance(const FactColumn& column, const TimeDistance& wanted, double payments);

// The changes of a column in the runs without faults, each with its number of payments.
using TimeSamples = std::vector<std::pair<FactColumn, double>>;
// The distance that a review proposes. A fixed date gets none, as far as it can be recognized.
std::optional<TimeDistance> proposed_distance(const TimeSamples& samples);

}  // namespace ackboard::trial
