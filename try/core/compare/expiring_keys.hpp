// The Redis keys that expire while a redelivery can still come. The fault "expired key" ends them early.
#pragma once

#include <string>
#include <vector>

#include "try/core/history.hpp"

namespace ackboard::trial {

// `is_stripe` tells that the events are the built-in ones.
void set_retry_windows(const TrialOptions& options, bool is_stripe, FurtherFaults& further);

// Whether a payment without faults leaves a key that only this fault ends.
bool has_keys_to_end(const History& history, FaultAction action);
// The rows that the run has added to the keys which its fault ends.
std::vector<RowChange> expiring_rows(const History& history, const Run& run);
// Names the keys that the run's fault has ended, if only the user knows whether the sender outlasts them.
std::string keys_beyond_known_retries(const History& history, const Run& run);

}  // namespace ackboard::trial
