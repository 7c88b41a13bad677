// Starts a consumer with a clock that is one day ahead, through libfaketime.
#pragma once

#include <sys/types.h>

#include <ctime>
#include <map>
#include <string>

namespace ackboard::trial {

inline constexpr std::time_t kClockShift = std::time_t{24} * 3600;

// Why the clock of this running consumer cannot be shifted, or an empty string.
std::string why_clock_stays(pid_t group);
// Sets the variables for a new process. `folder` takes a temporary file.
void shift_clock(std::map<std::string, std::string>& variables, const std::string& folder);
bool has_shifted_clock(pid_t group);
// Removes the shared memory that libfaketime leaves behind when its first process is killed.
void remove_clock_files(pid_t group);

}  // namespace ackboard::trial
