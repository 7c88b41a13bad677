// The DNS server of the private network. It forwards nothing.
#pragma once

#include "try/live/ports.hpp"
#include "try/services/mock/dns_message.hpp"

namespace ackboard::trial {

// Starts the server, and makes it the consumer's only one. A name gets 127.0.0.1 if `is_served` accepts it.
void start_name_server(Loop& loop, Ports& ports, const std::string& folder, ServedNames is_served);

}  // namespace ackboard::trial
