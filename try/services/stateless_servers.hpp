// The servers that hold no state of the consumer: collectors of telemetry, which telemetry.jsonc describes,
// and those that the user names with --stateless.
#pragma once

#include <expected>

#include "try/core/net/http_request.hpp"
#include "try/core/net/loop.hpp"
#include "try/process/environment.hpp"

namespace ackboard::trial {

// Fails if the value of --stateless is invalid.
std::expected<void, std::string> check_stateless_option(const TrialOptions& options);

// The variables that keep tools from sending telemetry and from looking for updates.
const Variables& telemetry_opt_outs();

class StatelessServers {
 public:
  // Who says that a server holds no state.
  enum class Basis : std::uint8_t { none, telemetry, option };

  explicit StatelessServers(const TrialOptions& options);

  // `name` is the server's host, if that is known. `has_host` tells whether a host has the server's address.
  [[nodiscard]] Basis basis_of(const std::string& name, int port,
                               const std::function<bool(const std::string&)>& has_host) const;
  [[nodiscard]] Basis basis_of_socket(const std::string& path) const;
  [[nodiscard]] bool has_host(const std::string& host) const;
  // For a request to a mocked host. A variable is no evidence here, because the host may also serve an API.
  [[nodiscard]] bool has_request(const std::string& host, const HttpRequest& request) const;

 private:
  struct Address {
    std::string host;  // or the path of a Unix socket
    std::optional<int> port;
    Basis basis = Basis::telemetry;

    bool operator==(const Address&) const = default;
  };

  static Address address_in(const std::string& text, Basis basis);

  std::vector<Address> addresses_;  // those of the option come first
};

}  // namespace ackboard::trial
