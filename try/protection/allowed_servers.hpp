// The servers outside a trial that its options name, and that its processes may therefore reach.
#pragma once

#include <expected>

#include "try/process/protection.hpp"
#include "try/protection/host_names.hpp"
#include "try/services/inherited/named_servers.hpp"
#include "try/services/mock/mocked_host.hpp"
#include "try/services/request_check.hpp"

namespace ackboard::trial {

// What a process connects to.
struct Destination {
  asio::ip::address address{};
  std::uint16_t port = 0;
  std::string host{};    // the name that it has looked up, if that is known
  std::string socket{};  // instead of the others: a canonical path, or "@name"

  // The name is exact. An address may be shared by several hosts.
  [[nodiscard]] bool has_host(const std::string& other, HostNames& names) const;
  [[nodiscard]] bool is_at(const ServerLocation& location, HostNames& names) const;
};

// Fails if a value of --allow-host is invalid.
std::expected<void, std::string> check_allowed_hosts(const TrialOptions& options);

class AllowedServers {
 public:
  AllowedServers(const TrialOptions& options, HostNames& names);

  [[nodiscard]] bool has(const Destination& destination, const Caller& caller) const;

  // What the requests on a direct connection to that server must pass. The check is empty if they need none.
  [[nodiscard]] RequestCheck check_for(const Destination& destination, const Caller& caller) const;

  const MockedHosts mocked;

 private:
  [[nodiscard]] bool is_among(const Destination& destination,
                              const std::set<ServerLocation>& locations) const;

  const TrialOptions& options_;
  HostNames& names_;
  std::vector<std::string> whole_hosts_;
  std::set<ServerLocation> allowed_;  // by --allow-host
  // Only commands get the real address of a proxied server. Past the proxy, the consumer could change data
  // that is not the trial's, and nothing would see it.
  std::set<ServerLocation> proxied_;
};

}  // namespace ackboard::trial
