// Connections to servers, and the guard that keeps a trial on this machine.
#pragma once

#include "try/core/net/loop.hpp"
#include "try/core/url.hpp"

namespace ackboard::trial {

bool is_loopback(const std::string& host);

// Gives an IPv4 address for the one that an IPv6 socket has for it.
asio::ip::address unmapped_address(const asio::ip::address& address);
// Whether a connection to the address stays on this machine.
bool is_local_address(const asio::ip::address& address);

// Returns the numeric address. Fails the trial if the host is remote and --allow-host does not name it.
std::string resolve_allowed(const std::string& server, const std::string& host, const TrialOptions& options,
                            Loop& loop);

// `host` must be numeric. Nagle's algorithm is turned off, because it would delay each message by 40 ms.
Task<ErrorCode> connect_to(tcp::socket& socket, const std::string& host, std::uint16_t port);
Task<bool> write_bytes(tcp::socket& socket, std::string_view bytes);

// Appends the next bytes that arrive. Returns false at the end of the stream.
Task<bool> read_more(tcp::socket& socket, std::string& buffer);

}  // namespace ackboard::trial
