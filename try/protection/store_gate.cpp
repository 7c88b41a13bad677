#include "try/protection/store_gate.hpp"

#include "try/core/net/address.hpp"
#include "try/core/net/local_tls.hpp"

namespace ackboard::trial {
namespace {

struct GatedConnection {
  GatedConnection(StoreGate its_gate, const asio::any_io_executor& executor)
      : gate(std::move(its_gate)), client(executor), server(executor) {}

  Task<bool> read_client(std::string& buffer) {
    if (!tls) co_return co_await read_more(client, buffer);
    ErrorCode closed;
    co_await asio::async_read(*tls, asio::dynamic_buffer(buffer), asio::transfer_at_least(1),
                              asio::redirect_error(kAwait, closed));
    co_return !closed;
  }

  Task<bool> write_client(std::string_view bytes) {
    if (!tls) co_return co_await write_bytes(client, bytes);
    ErrorCode closed;
    co_await asio::async_write(*tls, asio::buffer(bytes), asio::redirect_error(kAwait, closed));
    co_return !closed;
  }

  Task<bool> start_tls() {
    ErrorCode error;
    tls.emplace(client, tls_context.emplace(make_local_tls(gate.folder + "/gate.pem")));
    co_await tls->async_handshake(asio::ssl::stream_base::server, asio::redirect_error(kAwait, error));
    co_return !error;
  }

  StoreGate gate;
  tcp::socket client, server;
  std::optional<asio::ssl::context> tls_context;
  std::optional<asio::ssl::stream<tcp::socket&>> tls;  // it ends here
};

Task<> pass_responses(std::shared_ptr<GatedConnection> connection) {
  std::string bytes;
  for (bool is_open = true; is_open; bytes.clear()) {
    is_open = co_await read_more(connection->server, bytes);
    if (const auto greeting = std::exchange(connection->gate.check.greeting, nullptr))
      bytes = greeting(bytes);
    if (is_open) is_open = co_await connection->write_client(bytes);
  }
  ErrorCode closed;
  connection->client.shutdown(tcp::socket::shutdown_both, closed);
}

Task<> pass_requests(std::shared_ptr<GatedConnection> connection) {
  std::string bytes;
  CheckedRequest request;
  for (bool is_open = true; is_open; bytes.erase(0, request.size)) {
    request = connection->gate.check.first_request_in(bytes);
    if (!request.denial.empty()) break;
    if (request.size == 0) {
      is_open = co_await connection->read_client(bytes);
    } else if (request.reply.empty()) {
      is_open = co_await write_bytes(connection->server, std::string_view(bytes).substr(0, request.size));
    } else {
      is_open = co_await connection->write_client(request.reply);
      if (is_open && request.starts_tls) is_open = co_await connection->start_tls();
    }
  }
  if (!request.denial.empty()) connection->gate.deny(request.denial);
  ErrorCode closed;
  connection->server.shutdown(tcp::socket::shutdown_send, closed);
}

// Connects `ours` to the returned socket.
tcp::socket peer_of(tcp::socket& ours, bool is_ipv6) {
  const asio::ip::address_v4 loopback = asio::ip::address_v4::loopback();
  tcp::acceptor acceptor(ours.get_executor(), {loopback, 0});
  tcp::endpoint address = acceptor.local_endpoint();
  if (is_ipv6) address.address(asio::ip::make_address_v6(asio::ip::v4_mapped, loopback));
  tcp::socket theirs(ours.get_executor());
  theirs.connect(address);
  acceptor.accept(ours);
  theirs.set_option(tcp::no_delay(true));
  ours.set_option(tcp::no_delay(true));
  return theirs;
}

Task<> open_gate(StoreGate gate, std::shared_ptr<SystemCallWatch> watch, SystemCall call) {
  const auto connection = std::make_shared<GatedConnection>(std::move(gate), watch->executor());
  ErrorCode error;
  co_await connection->server.async_connect(call.server, asio::redirect_error(kAwait, error));
  if (!error) connection->server.set_option(tcp::no_delay(true), error);
  if (error ||
      !watch->replace_socket(call, peer_of(connection->client, call.has_ipv6_socket).native_handle())) {
    watch->resume(call, error ? error.value() : ENETUNREACH);
    co_return;
  }
  asio::co_spawn(watch->executor(), pass_responses(connection), asio::detached);
  co_await pass_requests(connection);
}

}  // namespace

void connect_through(StoreGate gate, SystemCallWatch& watch, const SystemCall& call) {
  asio::co_spawn(watch.executor(), open_gate(std::move(gate), watch.shared_from_this(), call),
                 [](const std::exception_ptr& error) {
                   if (error) std::rethrow_exception(error);
                 });
}

}  // namespace ackboard::trial
