// A temporary certificate authority, so that a service can serve a client that insists on TLS. A process has
// one authority, whose key stays in memory.
#pragma once

// clang-format off
#include "try/core/net/loop.hpp"  // before any header of Boost
// clang-format on

#include <boost/asio/ssl.hpp>

namespace ackboard::trial {

// Returns a context with a certificate for this machine, and writes the authority's certificate to `file` for
// clients that verify it. Throws if it cannot.
asio::ssl::context make_local_tls(const std::string& file);

// Writes a new key and its certificate for this machine, for a server that Ackboard starts. Returns false if
// it cannot.
bool write_server_identity(const std::string& file);

// Gives one connection a certificate for a DNS name instead. Returns false if it cannot.
bool use_certificate_for(SSL* connection, const std::string& host);

// The authority's certificate in the DER format.
std::string authority_certificate();

}  // namespace ackboard::trial
