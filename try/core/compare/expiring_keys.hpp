// The Redis keys that expire while a redelivery can still come. The fault "expired key" ends them early.
#pragma once

#include <string>
#include <vector>

#include "try/core/history.hpp"

namespace ackboard::trial {

// `is_stripe` tells that the events are the built-in ones.
void set_retry_windows(const TrialOptions& options, bool is_stripe, FurtherFaults& further);

bool expires_before_last_retry(const History& history, const StorePlace& place);
// The rows that the run has added to such keys.
std::vector<RowChange> expiring_rows(const History& history, const Run& run);
// Names the keys that the run's fault has ended, if only the user knows whether the sender outlasts them.
std::string keys_beyond_known_retries(const History& history, const Run& run);

}  // namespace ackboard::trial
