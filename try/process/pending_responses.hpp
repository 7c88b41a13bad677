// Whether a consumer waits for a server outside the trial. Such a server keeps the real time, so a skip would
// end the client's timeout before the response can arrive.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <vector>

#include "try/process/tcp_sockets.hpp"

namespace ackboard::trial {

// A server that only receives, such as a log collector, never responds, so the answer turns false with time.
bool may_get_response(const TcpTraffic& traffic);

// Asks that of each connection from the process groups to the port. Returns nothing if Linux does not tell.
std::optional<bool> awaits_response(std::uint16_t port, const std::vector<pid_t>& groups);

}  // namespace ackboard::trial
