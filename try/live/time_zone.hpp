#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

// The seconds by which the consumer's local time is ahead of UTC, at the present of the trial's clock.
std::int64_t consumer_utc_offset(const TrialOptions& options);

}  // namespace ackboard::trial
