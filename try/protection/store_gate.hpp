// A command gets the real address of a store, whose server may also have the developer's own data. Such a
// connection is therefore replaced with one through Ackboard, which checks each request on the way.
#pragma once

#include "try/process/system_calls.hpp"
#include "try/services/request_check.hpp"

namespace ackboard::trial {

struct StoreGate {
  RequestCheck check;
  std::string folder;  // takes a certificate for clients that insist on TLS
  std::function<void(std::string)> deny;
};

// Completes a TCP connect(). A denied request ends its connection, and never reaches the server.
void connect_through(StoreGate gate, SystemCallWatch& watch, const SystemCall& call);

}  // namespace ackboard::trial
