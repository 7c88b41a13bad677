// A self-signed certificate for this machine, so that a proxy can serve a client that insists on TLS.
#pragma once

// clang-format off
#include "try/core/loop.hpp"  // before any header of Boost
// clang-format on

#include <boost/asio/ssl.hpp>

namespace ackboard::trial {

// Makes a new key, and writes its certificate to `file` for clients that verify it. Throws if it cannot.
asio::ssl::context make_local_tls(const std::string& file);

}  // namespace ackboard::trial
