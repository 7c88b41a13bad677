// --parallel: copies of the consumer run the shards of a trial side by side.
//
// Copies still compete for processors and database connections. So the first failure of each cause counts
// only if it recurs while one consumer runs alone, on the original stores. If in doubt, the trial runs
// serially.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

// The note that recommends --parallel after a serial trial of this length, or an empty string.
std::string parallel_suggestion(const TrialOptions& options, const TrialAnswer& answer,
                                std::chrono::nanoseconds time, unsigned cores);

// Like run_trial(), with TrialOptions::copies.
TrialAnswer run_parallel_trial(const TrialOptions& options);

}  // namespace ackboard::trial
