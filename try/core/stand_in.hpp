// The address of a server or proxy that has not started yet. Code that reads the options before a trial gets
// a valid address, at which nothing listens.
#pragma once

#include <string>

namespace ackboard::trial {

// Many clients would replace port 0 with their default port.
inline constexpr int kStandInPort = 1;

inline std::string stand_in_address() { return "127.0.0.1:" + std::to_string(kStandInPort); }

}  // namespace ackboard::trial
