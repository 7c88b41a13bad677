// A payment's new rows can cancel each other, as a withdrawal and its reversal do. That is no duplicate.
#pragma once

#include "try/core/compare/damage.hpp"

namespace ackboard::trial {

struct UndoneChange {
  std::string column;
  double usual = 0;  // its sum without faults
};
// The column whose amounts add up to 0 in the job's new rows, although they do not without faults.
std::optional<UndoneChange> undone_change(const History& history, const Job& job, const StorePlace& place);

// Turns each surplus of rows that only cancels a change into a wrong sum.
void restate_undone_changes(const History& history, const Run& run, Differences& differences);

}  // namespace ackboard::trial
