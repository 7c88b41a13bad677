#include "try/services/proxy/proxy_forwarder.hpp"

#include "try/core/net/address.hpp"

namespace ackboard::trial {
namespace {

// The rest of the request is read and dropped, because closing an unread socket would reset the connection.
Task<> refuse_http_request(tcp::socket& client) {
  co_await write_bytes(client,
                       "HTTP/1.1 503 Service Unavailable\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
  ErrorCode closed;
  client.shutdown(tcp::socket::shutdown_send, closed);
  for (bool has_more = true; has_more;) {
    std::string rest;
    has_more = co_await read_more(client, rest);
  }
}

}  // namespace

struct ProxyForwarder::Link {
  Link(ConnectionPointer accepted, const ProxiedServer& to, ProtocolChooser chooser, Loop& loop)
      : client(std::move(accepted)),
        target(to),
        server(loop.io()),
        choose(std::move(chooser)),
        protocol(choose("")) {}

  // A server can speak first, so a protocol may be in use already. The one that is replaced never suspends.
  void recognize(std::string_view first_bytes) {
    is_http = is_http_request(first_bytes);
    if (!target.has_known_protocol) protocol = choose(first_bytes);
  }

  void close() {
    ErrorCode ignored;
    server.close(ignored);
    client->close();
  }

  ConnectionPointer client;
  const ProxiedServer& target;
  tcp::socket server;
  ProtocolChooser choose;
  std::unique_ptr<ProxyProtocol> protocol;
  bool is_http = false;
};

Task<> ProxyForwarder::serve(ConnectionPointer client, ProxiedServer* target, ProtocolChooser choose) {
  const auto link = std::make_shared<Link>(client, *target, std::move(choose), loop);
  target->is_used = true;
  const auto port = static_cast<std::uint16_t>(*target->url.port);
  ErrorCode error = co_await connect_to(link->server, target->url.host, port);
  if (error && client->consumer->run->is_baseline())
    loop.refuse("cannot connect to " + target->name + " at " + target->url.host + ":" + std::to_string(port) +
                ": " + error.message());
  if (error) co_return link->close();
  loop.spawn(forward_responses(link));
  co_await forward_requests(link);
  // The server executes what it has received. A client that only stopped sending still gets its responses.
  link->server.shutdown(tcp::socket::shutdown_send, error);
  co_await loop.sleep(Timeouts::kClose);
  link->close();
}

Task<bool> ProxyForwarder::pass(MomentKind point, ProxyRequest request, ConnectionPointer client) {
  if (point == MomentKind::http_requested)
    request.sight.durability = Durability::read;  // nothing is sent yet
  if (request.special && point == MomentKind::calling) {
    request.job = request.special->job;
    request.sight = request.special->sight;
    point = request.sight.kind;
  } else if (request.job == nullptr) {
    request.job = request.queued_job;
    point = point == MomentKind::http_requested ? MomentKind::unnamed_http
            : point == MomentKind::calling      ? MomentKind::unnamed_calling
                                                : MomentKind::unnamed_called;
  }
  request.sight.kind = point;
  const std::string detail = ": " + request.shown;
  co_return co_await injector.at(point, request.job, client, &request.sight, detail);
}

Task<bool> ProxyForwarder::forward_request(LinkPointer link, std::string bytes) {
  const std::optional<ProxyRequest> request = link->protocol->read_request(bytes);
  if (!loop.is_ok() && !link->client->socket.is_open()) co_return false;  // the protocol has refused it
  if (!request) co_return co_await write_bytes(link->server, bytes);
  if (link->is_http) co_await pass(MomentKind::http_requested, *request, link->client);
  if (std::exchange(link->client->error, {})) {
    co_await refuse_http_request(link->client->socket);
    co_return false;
  }
  const bool may_pass = co_await pass(MomentKind::calling, *request, link->client);
  if (!may_pass) co_return false;
  const ServiceError* const error = std::exchange(link->client->error, {});
  const std::string released = co_await link->protocol->release_request(*request, bytes, error);
  co_return co_await write_bytes(link->server, released);
}

Task<> ProxyForwarder::forward_requests(LinkPointer link) {
  std::string buffer;
  for (bool is_first = true;; is_first = false) {
    const bool has_more = co_await read_more(link->client->socket, buffer);
    if (!has_more) co_return;
    if (is_first) link->recognize(buffer);
    while (const std::size_t size = link->protocol->message_size(buffer)) {
      const std::string bytes = buffer.substr(0, size);
      buffer.erase(0, size);
      const bool is_forwarded = co_await forward_request(link, bytes);
      if (!is_forwarded) co_return;
    }
  }
}

Task<> ProxyForwarder::forward_responses(LinkPointer link) {
  std::string buffer;
  for (bool is_open = true; is_open;) {
    is_open = co_await read_more(link->server, buffer);
    while (const std::size_t size = link->protocol->message_size(buffer)) {
      std::string bytes = buffer.substr(0, size);
      buffer.erase(0, size);
      const std::optional<ProxyResponse> response = co_await link->protocol->read_response(std::move(bytes));
      if (!response) continue;
      const bool may_pass = co_await pass(MomentKind::called, response->request, link->client);
      if (!may_pass) co_return link->close();
      co_await write_bytes(link->client->socket, response->bytes);
    }
  }
  link->close();
}

}  // namespace ackboard::trial
