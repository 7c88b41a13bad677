// Starts a consumer with a date that is one day ahead of the trial's clock.
#pragma once

#include <ctime>
#include <expected>

#include "try/process/consumer.hpp"

namespace ackboard::trial {

inline constexpr std::time_t kClockShift = std::time_t{24} * 3600;

// Fails if the clock of this running consumer cannot be shifted.
std::expected<void, std::string> check_clock_shift(pid_t group, const std::string& folder);
// Sets the variables for a new process. `folder` takes a temporary file.
void shift_clock(Consumer& consumer, const std::string& folder);
bool has_shifted_clock(pid_t group);

}  // namespace ackboard::trial
