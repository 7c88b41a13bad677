#include "try/live/ports.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>

#include "io/text/quoted_text.hpp"
#include "try/core/url.hpp"
#include "try/live/option_values.hpp"
#include "try/process/external.hpp"
#include "try/process/processes.hpp"
#include "try/process/protection.hpp"

namespace ackboard::trial {
namespace {

Task<> accept_all(tcp::acceptor& acceptor, ConsumerPointer consumer, Loop& loop, Ports::Serve serve) {
  for (;;) {
    const auto connection = std::make_shared<Connection>(loop, consumer);
    ErrorCode error;
    co_await acceptor.async_accept(connection->socket, asio::redirect_error(kAwait, error));
    if (error || consumer->is_dead) co_return;
    register_connection(connection);
    loop.spawn(serve(connection));
  }
}

// If the system does not tell who opened the connection, it belongs to the newest process.
ConsumerPointer owner_of(const tcp::socket& socket, const std::vector<ConsumerPointer>& consumers) {
  ErrorCode closed;
  const std::uint16_t from = socket.remote_endpoint(closed).port(), to = socket.local_endpoint(closed).port();
  return *std::find_if(consumers.begin(), consumers.end() - 1,
                       [&](const ConsumerPointer& each) { return has_connection(from, to, each->group); });
}

// The port that a server of this scheme has unless it is told otherwise, or 0.
int default_port_of(const std::string& scheme) {
  constexpr std::array<std::pair<std::string_view, int>, 7> kDefaults{{{"mongodb", 27017},
                                                                       {"postgres", 5432},
                                                                       {"mysql", 3306},
                                                                       {"mariadb", 3306},
                                                                       {"redis", 6379},
                                                                       {"amqp", 5672},
                                                                       {"kafka", 9092}}};
  const auto* const known =
      std::ranges::find_if(kDefaults, [&](const auto& each) { return scheme.starts_with(each.first); });
  return known == kDefaults.end() ? 0 : known->second;
}

}  // namespace

Ports::Ports(const TrialContext& context) : TrialContext(context) {
  if (!options.setting("isolate").empty()) isolate();
  for (const auto& [name, port] : options.pairs("listen")) open(name, port);
  if (!network_) return;
  const SourceKind& source = source_of(options);
  std::vector<std::pair<std::string, Url>> servers{
      {"database",
       Url(boost::replace_first_copy(boost::erase_first_copy(options.setting("database"), "jdbc:"),
                                     "postgis:", "postgres:"))},
      {source.server_option == "emulator" ? "queue" : "aws", Url(options.setting("emulator"))},
      {"queue", Url(options.setting("broker"))}};
  if (!source.server_scheme.empty()) servers.back().second.scheme = source.server_scheme;
  for (const auto& [name, address] : options.pairs("proxy"))
    servers.emplace_back(name, Url(address.find("://") == address.npos ? "://" + address : address));
  // A port that one server really has goes before the default of another.
  for (const auto& [name, url] : servers)
    add_usual_port(name, url.port.value_or(default_port_of(url.scheme)));
  for (const auto& [name, url] : servers) add_usual_port(name, default_port_of(url.scheme));
}

void Ports::isolate() {
  if (!(options.setting("start") + options.setting("address")).empty())
    return loop.refuse(
        "--isolate cannot confine a consumer of --start or --address. Give its container an internal network "
        "instead");
  const std::string error = network_.emplace().error();
  if (error.empty()) return;
  network_.reset();
  loop.refuse("--isolate cannot work here, because " + error);
}

void Ports::confine(Consumer& consumer) const {
  if (!network_) return;
  consumer.before_exec = [inside = network(), next = std::move(consumer.before_exec)] {
    inside->enter();
    if (next) next();
  };
}

tcp::acceptor Ports::acceptor_at(const tcp::endpoint& endpoint) const {
  tcp::acceptor acceptor(loop.io());
  if (const ErrorCode error = open_inside(acceptor, endpoint)) throw boost::system::system_error(error);
  acceptor.set_option(tcp::acceptor::reuse_address(true));
  acceptor.bind(endpoint);
  acceptor.listen();
  return acceptor;
}

void Ports::add_usual_port(const std::string& name, int number) {
  if (number <= 0 || number > 65535 || number == Url(options.setting("webhook")).port) return;
  FixedPort& usual = usual_[name];
  for (const char* const address : {"127.0.0.1", "::1"}) {
    try {
      const tcp::endpoint endpoint(asio::ip::make_address(address), static_cast<std::uint16_t>(number));
      loop.spawn(accept_shared(&usual.acceptors.emplace_back(acceptor_at(endpoint)), &usual));
    } catch (const boost::system::system_error&) {
      continue;  // another service has the port, or there is no IPv6
    }
  }
}

void Ports::open(const std::string& name, const std::string& port) {
  if (fixed_.contains(name)) return loop.refuse("--listen gives two ports for " + name);
  FixedPort& fixed = fixed_[name];
  if (const auto checked = check_listen_port(name, port); !checked) return loop.refuse(checked.error());
  fixed.number = static_cast<std::uint16_t>(std::stoi(port));
  // "localhost" may mean either address, but a machine need not have IPv6.
  for (const tcp::endpoint& endpoint : {tcp::endpoint(listen_address(options), fixed.number),
                                        tcp::endpoint(asio::ip::address_v6::loopback(), fixed.number)}) {
    try {
      tcp::acceptor& acceptor = fixed.acceptors.emplace_back(acceptor_at(endpoint));
      loop.spawn(accept_shared(&acceptor, &fixed));
    } catch (const boost::system::system_error& error) {
      if (error.code() == asio::error::address_in_use) {
        loop.refuse("port " + std::to_string(fixed.number) +
                    " of --listen is already in use. If that is your test server, move it to another port");
      } else if (endpoint.address().is_v4()) {
        loop.refuse("cannot listen on port " + std::to_string(fixed.number) + ": " + error.code().message());
      }
    }
  }
}

std::uint16_t Ports::listen(const std::string& name, const ConsumerPointer& consumer, Serve serve) {
  const bool is_new = names_.insert(name).second;
  if (const auto usual = usual_.find(name); usual != usual_.end()) {
    if (is_new) usual->second.serve = serve;
    usual->second.consumers.push_back(consumer);
  }
  if (const auto found = fixed_.find(name); found != fixed_.end()) {
    FixedPort& fixed = found->second;
    if (std::ranges::count(fixed.consumers, consumer) > 0)
      loop.refuse("--listen " + name + " is ambiguous: give the --proxy another name");
    if (is_new) fixed.serve = std::move(serve);
    fixed.consumers.push_back(consumer);
    options.protection->add_trial_port(fixed.number, network_.has_value());
    return fixed.number;
  }
  auto& acceptor = consumer->acceptors.emplace_back(acceptor_at({listen_address(options), 0}));
  loop.spawn(accept_all(acceptor, consumer, loop, std::move(serve)));
  options.protection->add_trial_port(acceptor.local_endpoint().port(), network_.has_value());
  return acceptor.local_endpoint().port();
}

void Ports::check_names() {
  for (const auto& [name, port] : fixed_) {
    if (!names_.contains(name))
      loop.refuse("--listen names " + name + ", but this trial has only " +
                  listed({names_.begin(), names_.end()}));
  }
}

Task<> Ports::accept_shared(tcp::acceptor* acceptor, FixedPort* port) {
  for (;;) {
    tcp::socket socket(loop.io());
    ErrorCode error;
    co_await acceptor->async_accept(socket, asio::redirect_error(kAwait, error));
    if (error) co_return loop.fail(TrialEnd::harness_fault, "cannot accept a connection: " + error.message());
    std::erase_if(port->consumers, [](const ConsumerPointer& each) { return each->is_dead; });
    if (port->consumers.empty()) continue;
    const auto connection = std::make_shared<Connection>(loop, owner_of(socket, port->consumers));
    connection->socket = std::move(socket);
    register_connection(connection);
    loop.spawn(port->serve(connection));
  }
}

}  // namespace ackboard::trial
