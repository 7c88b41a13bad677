#include "try/protection/connection_rules.hpp"

#include <unistd.h>

#include "try/process/tcp_sockets.hpp"
#include "try/process/view/file_tree.hpp"
#include "try/protection/connection_errors.hpp"
#include "try/protection/file_rules.hpp"

namespace ackboard::trial {
namespace {

using Action = Ruling::Action;
using Peer = Ruling::Peer;

constexpr std::uint16_t kNameServerPort = 53;
// The sockets of the services for host names, users and logs.
const std::vector<std::string> kSystemSockets{"/dev/log",
                                              "/run/nscd",
                                              "/var/run/nscd",
                                              "/run/systemd/journal",
                                              "/run/systemd/resolve",
                                              "/run/systemd/userdb",
                                              "/run/systemd/notify",
                                              "/run/avahi-daemon",
                                              "/var/lib/sss/pipes",
                                              "/run/nslcd",
                                              "/run/samba/winbindd"};
// Libraries try these, and go on without them.
const std::vector<std::string> kOptionalSockets{"/run/dbus", "/run/user", "/tmp/.X11-unix"};

bool is_optional_socket(const std::string& path) {
  return is_within_any(path, kOptionalSockets) && (!is_within(path, "/run/user") || path.ends_with("/bus"));
}

// A cloud's SDK asks this address for credentials if it has none, and they would be real.
bool is_metadata_service(const asio::ip::address& address) {
  return address.to_string() == "169.254.169.254";
}

bool abstract_socket_exists(const std::string& name) {
  std::ifstream table("/proc/net/unix");
  for (std::string line; std::getline(table, line);) {
    if (line.find(" " + name) != std::string::npos) return true;
  }
  return false;
}

// A UDP connect() sends nothing, and programs use it to learn their own address.
Ruling refusal_of(const SystemCall& call, std::string denial) {
  if (call.is_datagram && call.kind == SystemCall::Kind::connect)
    return {Action::divert, 0, std::move(denial)};
  if (!denial.empty()) return denied(std::move(denial));
  return call.sent ? Ruling{Action::drop} : failed_quietly(ECONNREFUSED);
}

}  // namespace

ConnectionRules::ConnectionRules(const TrialOptions& options, HostNames& names)
    : options_(options), names_(names) {}

Ruling ConnectionRules::rule(const SystemCall& call, const Caller& caller) {
  if (call.kind == SystemCall::Kind::unix_socket) return rule_on_socket(call, caller);
  if (call.kind == SystemCall::Kind::bind) {
    own_sockets_.insert(call.path());
    own_ports_.insert(call.server.port());
    closed_ports.erase(call.server.port());
    return {};
  }
  for (const tcp::endpoint& each : call.further_servers) {
    if (Ruling ruling = rule_on_address(each, call, caller); ruling.action != Action::allow) return ruling;
  }
  return rule_on_address(call.server, call, caller);
}

RequestCheck ConnectionRules::check_for(const SystemCall& call, const Caller& caller) {
  if (call.kind != SystemCall::Kind::connect || call.is_datagram) return {};
  const asio::ip::address address = unmapped_address(call.server.address());
  return allowed_.check_for({address, call.server.port(), names_.looked_up(address)}, caller);
}

bool ConnectionRules::is_own(const std::string& socket) const {
  return own_sockets_.contains(socket) ||
         std::ranges::any_of(open_files(getpid()), [&](const auto& each) { return each.second == socket; });
}

Ruling ConnectionRules::rule_on_address(const tcp::endpoint& server, const SystemCall& call,
                                        const Caller& caller) {
  Destination destination{unmapped_address(server.address()), server.port()};
  if (server.port() == kNameServerPort || server.port() == 0 || (call.is_datagram && caller.is_isolated))
    return {};
  const bool is_local = is_local_address(destination.address);
  if (is_local && trial_ports_.contains({server.port(), caller.is_isolated})) return {.peer = Peer::trial};
  destination.host = names_.looked_up(destination.address);
  if (!caller.option.empty() && allowed_.has(destination, caller)) return {.peer = Peer::named};
  const std::vector<std::string> listeners =
      is_local ? sockets_bound_to(server.port(), call.is_datagram, call.thread) : std::vector<std::string>();
  if (!listeners.empty() &&
      std::ranges::all_of(listeners, [this](const auto& each) { return is_own(each); })) {
    own_ports_.insert(server.port());
    return {.peer = Peer::trial};
  }
  const bool is_closed = is_local && listeners.empty() && !call.is_datagram;
  if (is_closed && own_ports_.contains(server.port())) return failed_quietly(ECONNREFUSED);
  Ruling ruling = rule_on_outsider(destination, caller);
  if (ruling.action == Action::allow) return call.is_datagram && !call.sent ? Ruling{} : ruling;
  if (is_closed && !ruling.denial.empty())
    closed_ports.emplace(server.port(), std::exchange(ruling.denial, ""));
  const Peer peer = ruling.peer;
  ruling = refusal_of(call, std::move(ruling.denial));
  ruling.peer = call.is_datagram && !call.sent ? Peer::none : peer;
  return ruling;
}

Ruling ConnectionRules::rule_on_socket(const SystemCall& call, const Caller& caller) {
  const bool is_abstract = call.file.starts_with('@');
  const std::string path = is_abstract ? call.file : path_of_thread(call.thread, call.file, true);
  const bool exists = is_abstract
                          ? !caller.is_isolated && abstract_socket_exists(path)
                          : entry_status("/proc/" + std::to_string(call.thread) + "/root" + path).has_value();
  if (call.binds) {
    if (!exists) own_sockets_.insert(path);
    return {.peer = Peer::trial};
  }
  if (own_sockets_.contains(path) || path.find(kTrialFolderPrefix) != std::string::npos ||
      (is_abstract && caller.is_isolated))
    return {.peer = Peer::trial};
  if (!exists) return failed_quietly(is_abstract ? ECONNREFUSED : ENOENT);
  if (is_within_any(path, kSystemSockets) || is_within_any(call.file, kSystemSockets)) return {};
  Ruling ruling = rule_on_outsider({.socket = path}, caller);
  if (ruling.action == Action::allow || (!ruling.denial.empty() && !is_optional_socket(path))) return ruling;
  return refusal_of(call, "");
}

// Telemetry fails without a denial.
Ruling ConnectionRules::rule_on_outsider(const Destination& destination, const Caller& caller) {
  using Basis = StatelessServers::Basis;
  const auto has_host = [&](const std::string& host) { return destination.has_host(host, names_); };
  const Basis basis = destination.socket.empty()
                          ? stateless_.basis_of(destination.host, destination.port, has_host)
                          : stateless_.basis_of_socket(destination.socket);
  if (basis == Basis::option) return {.peer = Peer::stateless};
  if (basis == Basis::telemetry || is_metadata_service(destination.address)) {
    if (!allowed_.has(destination, caller)) return {.action = Action::fail, .peer = Peer::telemetry};
    return {.peer = Peer::stateless};
  }
  if (allowed_.has(destination, caller)) return {.peer = Peer::named};
  return denied(connection_error(destination, caller, options_, allowed_.mocked, names_));
}

}  // namespace ackboard::trial
