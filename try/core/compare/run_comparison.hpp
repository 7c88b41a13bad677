// Compares a run with the reference of its workload. Of the differences, it leaves out only those that a
// protocol allows.
#pragma once

#include "try/core/compare/standard.hpp"

namespace ackboard::trial {

// The first payment that is owed also stands for the shared rows and for the account.
Deviations deviations_of(const History& history, const Job& job);
Deviations deviations_of(const History& history, const Run& run);
// By how much the facts changed a number, in old and new rows together.
double net_change(const std::vector<Fact>& facts, const std::string& column);

// Whether no consumer can avoid the deviation after a fault. `is_known` says that the place also changes
// without one.
bool is_allowed_by_protocol(const History& history, const Job& job, const Deviation& each,
                            const StorePlace& place, bool is_known);

}  // namespace ackboard::trial
