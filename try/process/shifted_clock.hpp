// Starts a consumer with a date that is one day ahead of the trial's clock.
#pragma once

#include <ctime>

#include "try/process/consumer.hpp"

namespace ackboard::trial {

inline constexpr std::time_t kClockShift = std::time_t{24} * 3600;

// Why the clock of this running consumer cannot be shifted, or an empty string.
std::string why_clock_stays(pid_t group, const std::string& folder);
// Sets the variables for a new process. `folder` takes a temporary file.
void shift_clock(Consumer& consumer, const std::string& folder);
bool has_shifted_clock(pid_t group);

}  // namespace ackboard::trial
