// Compares what a run left in the stores with the fault-free runs of the same messages.
#pragma once

#include "try/core/guess/place_comparison.hpp"

namespace ackboard::trial {

// Clear differences come first. The result is empty if the stores were not read.
Differences store_differences(const History& history, const Run& run);
// Only those in the rows of one payment. The first payment that is owed also stands for shared rows.
Differences store_differences(const History& history, const Run& run, const Job& job);

}  // namespace ackboard::trial
