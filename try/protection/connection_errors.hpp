// The error for a connection that a trial has denied.
#pragma once

#include "try/protection/allowed_servers.hpp"

namespace ackboard::trial {

// Names the server, and the options that replace it, proxy it or allow it.
std::string connection_error(Destination destination, const Caller& caller, const TrialOptions& options,
                             const MockedHosts& mocked, HostNames& names);

// The same for a request that has come to the proxy of the mocked hosts. `authority` is HOST or HOST:PORT.
std::string request_error(const std::string& authority, const TrialOptions& options);

}  // namespace ackboard::trial
