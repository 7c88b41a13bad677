// Which connections a trial may make: to its own ports and sockets, to the system's name and log services,
// and to what its options name.
#pragma once

#include "try/process/system_calls.hpp"
#include "try/protection/allowed_servers.hpp"
#include "try/services/stateless_servers.hpp"

namespace ackboard::trial {

class ConnectionRules {
 public:
  ConnectionRules(const TrialOptions& options, HostNames& names);

  // For a call that binds a socket, connects it, or sends to an address.
  Ruling rule(const SystemCall& call, const Caller& caller);
  // For a call that rule() has allowed.
  RequestCheck check_for(const SystemCall& call, const Caller& caller);
  void add_trial_port(std::uint16_t port, bool is_isolated) { trial_ports_.emplace(port, is_isolated); }

  // A server that the consumer starts may not listen yet, so a connection to a closed local port only fails.
  // This has the error for each such port that no process of the trial has bound since.
  std::map<std::uint16_t, std::string> closed_ports;

 private:
  Ruling rule_on_address(const tcp::endpoint& server, const SystemCall& call, const Caller& caller);
  Ruling rule_on_socket(const SystemCall& call, const Caller& caller);
  Ruling rule_on_outsider(const Destination& destination, const Caller& caller);
  [[nodiscard]] bool is_own(const std::string& socket) const;

  const TrialOptions& options_;
  HostNames& names_;
  AllowedServers allowed_{options_, names_};
  StatelessServers stateless_{options_};
  std::set<std::pair<std::uint16_t, bool>> trial_ports_;
  std::set<std::string> own_sockets_;  // each a path, "@name" or "socket:[INODE]"
  std::set<std::uint16_t> own_ports_;  // a process of the trial has tried to bind them
};

}  // namespace ackboard::trial
