// A self-signed certificate for this machine, so that a service can serve a client that insists on TLS.
#pragma once

// clang-format off
#include "try/core/net/loop.hpp"  // before any header of Boost
// clang-format on

#include <boost/asio/ssl.hpp>

namespace ackboard::trial {

// Writes the certificate to `file` for clients that verify it. All contexts of a process share one key, which
// stays in memory. Throws if it cannot.
asio::ssl::context make_local_tls(const std::string& file);

}  // namespace ackboard::trial
