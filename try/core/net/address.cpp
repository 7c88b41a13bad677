#include "try/core/net/address.hpp"

#include <algorithm>

#include "try/core/net/trial_time.hpp"

namespace ackboard::trial {
namespace {

std::string without_brackets(const std::string& host) {
  return host.starts_with('[') && host.ends_with(']') ? host.substr(1, host.size() - 2) : host;
}

}  // namespace

bool is_loopback(const std::string& host) {
  ErrorCode is_name;
  return host == "localhost" || asio::ip::make_address(without_brackets(host), is_name).is_loopback();
}

asio::ip::address unmapped_address(const asio::ip::address& address) {
  if (!address.is_v6() || !address.to_v6().is_v4_mapped()) return address;
  return asio::ip::make_address_v4(asio::ip::v4_mapped, address.to_v6());
}

bool is_local_address(const asio::ip::address& address) {
  if (address.is_loopback() || address.is_unspecified()) return true;
  const asio::ip::udp::endpoint endpoint(address, 9);
  asio::io_context io;
  asio::ip::udp::socket socket(io);
  ErrorCode error;
  socket.connect(endpoint, error);  // this only selects the route, and with it the source address
  return !error && socket.local_endpoint(error).address() == address;
}

std::string resolve_allowed(const std::string& server, const std::string& host, const TrialOptions& options,
                            Loop& loop) {
  if (is_loopback(host)) return host == "localhost" ? "127.0.0.1" : without_brackets(host);
  if (std::ranges::count(options.allowed_hosts, host) == 0) {
    const char* const advice = "If it is a test server, such as a CI service container, add --allow-host ";
    loop.refuse(server + " at " + host + " is not on this machine. " + advice + host);
    return "";
  }
  ErrorCode error;
  const auto found =
      tcp::resolver(loop.io()).resolve(without_brackets(host), "0", tcp::resolver::numeric_service, error);
  for (const auto& each : found) {  // many servers listen on IPv4 only
    if (each.endpoint().address().is_v4()) return each.endpoint().address().to_string();
  }
  if (!found.empty()) return found.begin()->endpoint().address().to_string();
  loop.refuse("cannot resolve the host of " + server + ", " + host + ": " + error.message());
  return "";
}

Task<ErrorCode> connect_to(tcp::socket& socket, const std::string& host, std::uint16_t port) {
  ErrorCode error;
  const tcp::endpoint server(asio::ip::make_address(host, error), port);
  if (!error) co_await socket.async_connect(server, asio::redirect_error(kAwait, error));
  if (!error) socket.set_option(tcp::no_delay(true), error);
  co_return error;
}

Task<bool> write_bytes(tcp::socket& socket, std::string_view bytes) {
  last_write_at = trial_now();
  ErrorCode error;
  co_await asio::async_write(socket, asio::buffer(bytes), asio::redirect_error(kAwait, error));
  co_return !error;
}

Task<bool> read_more(tcp::socket& socket, std::string& buffer) {
  std::string piece(64U << 10U, '\0');
  ErrorCode error;
  const std::size_t size =
      co_await socket.async_read_some(asio::buffer(piece), asio::redirect_error(kAwait, error));
  buffer.append(piece, 0, size);
  co_return !error;
}

}  // namespace ackboard::trial
