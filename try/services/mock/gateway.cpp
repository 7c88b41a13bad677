// CONNECT and the absolute form of a target follow RFC 9112, section 3.2.
#include "try/services/mock/gateway.hpp"

#include <boost/algorithm/string/case_conv.hpp>

#include "try/core/net/address.hpp"
#include "try/services/mock/client_setup.hpp"
#include "try/services/mock/name_server.hpp"

namespace ackboard::trial {
namespace {

constexpr const char* kGatewayPort = "https";

// "example.com" for "Example.com.:443".
std::string host_in(const std::string& authority) {
  std::string host = boost::to_lower_copy(Url("://" + authority).host);
  if (host.ends_with('.')) host.pop_back();
  return host;
}

Task<bool> is_tls_next(tcp::socket& socket) {
  constexpr char kHandshakeRecord = 0x16;
  char first = 0;
  ErrorCode error;
  co_await socket.async_receive(asio::buffer(&first, 1), tcp::socket::message_peek,
                                asio::redirect_error(kAwait, error));
  co_return first == kHandshakeRecord;
}

}  // namespace

struct Gateway::Client {
  Gateway& gateway;
  ConnectionPointer connection;
  std::optional<TlsStream> tls{};
  std::string host{};  // from CONNECT or from the TLS handshake
  bool has_certificate = false, has_request = false;
};

Gateway::Gateway(const ServiceContext& context, MockedHosts hosts, OutsideLog& log, Respond respond)
    : ServiceContext(context), hosts_(std::move(hosts)), log_(log), respond_(std::move(respond)) {
  if (ports.network() != nullptr) join_private_network();
}

void Gateway::join_private_network() {
  std::set<std::uint16_t> numbers{80, 443};
  for (const MockedHost& host : hosts_.all) numbers.insert(host.port);
  for (const std::uint16_t number : numbers) ports.add_usual_port(kGatewayPort, number);
  start_name_server(loop, ports, folder, [this](const std::string& name) {
    const bool is_served =
        name == boost::to_lower_copy(asio::ip::host_name()) || name.ends_with(".localhost") ||
        std::ranges::count(options.allowed_hosts, name) > 0 || hosts_.find(name) != nullptr;
    if (!is_served) log_.add_refused_host(name);
    return is_served;
  });
  // A client that reads none of the variables reads one of these. If it cannot be replaced, the log says so.
  for (const char* const bundle :
       {"/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/cert.pem"})
    std::ignore = ports.network()->cover(bundle, authority_file_);
}

void Gateway::attach(const ConsumerPointer& consumer) {
  const std::uint16_t port =
      ports.listen(kGatewayPort, consumer, [this](const auto& each) { return serve(each); });
  set_up_clients(*consumer, options, {folder, authority_file_, port, hosts_});
}

const MockedHost* Gateway::find_or_refuse(const std::string& host, const std::string& authority) {
  const MockedHost* const found = hosts_.find(host);
  if (found == nullptr) log_.deny_request(host, authority);
  return found;
}

Task<bool> Gateway::start_tls(Client& client) {
  const auto choose_certificate = [](SSL* session, void* argument) {
    Client& asking = *static_cast<Client*>(argument);
    if (const char* const name = SSL_get_servername(session, TLSEXT_NAMETYPE_host_name))
      asking.host = host_in(name);
    // A client that names no host gets the only one that it can mean.
    const std::vector<MockedHost>& all = asking.gateway.hosts_.all;
    if (asking.host.empty() && all.size() == 1) asking.host = all.front().name;
    asking.has_certificate = asking.gateway.find_or_refuse(asking.host, asking.host) != nullptr &&
                             use_certificate_for(session, asking.host);
    return asking.has_certificate ? 1 : 0;
  };
  TlsStream& stream = client.tls.emplace(client.connection->socket, tls_);
  client.connection->has_tls = true;
  SSL_set_cert_cb(stream.native_handle(), choose_certificate, &client);
  ErrorCode error;
  co_await stream.async_handshake(asio::ssl::stream_base::server, asio::redirect_error(kAwait, error));
  if (client.has_certificate && error.category() == asio::error::get_ssl_category())
    log_.add_distrust(client.host, true);
  co_return !error;
}

// Returns whether the connection stays open.
Task<bool> Gateway::answer(Client& client, HttpRequest request) {
  const bool is_tunnel = request.method == "CONNECT";
  std::string name = host_in(is_tunnel ? request.target : request.field("Host"));
  if (const Url url(request.target); !is_tunnel && !request.target.starts_with('/')) {
    name = host_in(url.host);
    request.target = (url.rest.starts_with('/') ? "" : "/") + url.rest;
  }
  if (client.has_certificate || name.empty()) name = client.host;
  const std::optional<int> port = Url("://" + (is_tunnel ? request.target : request.field("Host"))).port;
  const MockedHost* const host = find_or_refuse(name, name + (port ? ":" + std::to_string(*port) : ""));
  if (host != nullptr && is_tunnel && !client.tls) {
    client.host = name;
    co_return co_await write_bytes(client.connection->socket, "HTTP/1.1 200 Connection established\r\n\r\n");
  }
  client.has_request = true;
  std::optional<HttpAnswer> response =
      HttpAnswer{403, R"({"message":"Ackboard forwards no request. Add --mock for this host."})"};
  if (host != nullptr && !is_tunnel) {
    const bool is_described = host->is_provider() || host->file.rules.effect || !host->file.routes.empty();
    if (!is_described && log_.stateless.has_request(name, request)) {
      response = HttpAnswer{200, ""};
    } else {
      response = co_await respond_(*host, request, client.connection);
    }
  }
  if (!response) co_return false;
  const bool stays_open = request.keep_alive && !is_tunnel;
  bool is_written = false;
  if (client.tls) is_written = co_await write_answer(*client.tls, *response, stays_open);
  if (!client.tls) is_written = co_await write_answer(client.connection->socket, *response, stays_open);
  // Without TLS's own last message, a client that reads to the end takes the response for truncated.
  ErrorCode ignored;
  if (client.tls && !stays_open) co_await client.tls->async_shutdown(asio::redirect_error(kAwait, ignored));
  const bool is_open = is_written && stays_open;
  co_return is_open;
}

Task<> Gateway::serve(ConnectionPointer connection) {
  Client client{*this, connection};
  HttpRest rest;
  for (bool is_open = true; is_open;) {
    bool starts_tls = false;
    if (!client.tls && rest.empty()) starts_tls = co_await is_tls_next(connection->socket);
    if (starts_tls) is_open = co_await start_tls(client);
    std::optional<HttpRequest> request;
    if (is_open && client.tls) request = co_await read_request(*client.tls, rest);
    if (is_open && !client.tls) request = co_await read_request(connection->socket, rest);
    if (!request || connection->consumer->is_dead) break;
    is_open = co_await answer(client, std::move(*request));
  }
  // Node verifies a certificate after the handshake, and then only closes the connection.
  if (client.has_certificate && !client.has_request && !connection->consumer->is_dead)
    log_.add_distrust(client.host, false);
  connection->close();
}

}  // namespace ackboard::trial
