// The hosts of --mock, and what their response files say.
#pragma once

#include <optional>

#include "try/trial.hpp"

namespace ackboard::trial {

enum class ApiEffect : std::uint8_t {
  none,
  once,
  at_least_once,  // like a mail
  idempotent,     // the same request again changes nothing
};

struct MockRoute {
  std::string method, path;  // an empty method matches any; the path may have * and **
  std::string contains{};    // in the query or the body
  std::optional<ApiEffect> effect{};
  std::optional<int> status{};
  std::optional<std::string> body{};
  bool is_json = false;  // `body` was a JSON value other than a string
  std::vector<std::pair<std::string, std::string>> headers{};

  [[nodiscard]] bool has_response() const { return status || body; }
};

struct MockedHost {
  std::string name;  // in lower case, and may start with "*."; empty for $PAYMENTS_URL
  std::uint16_t port = 443;
  Product product = Product::any;     // of a provider whose objects Ackboard knows
  std::optional<ApiEffect> effect{};  // of its writes
  bool has_keys = true;
  std::string key_header{}, key_field{};
  std::vector<MockRoute> routes{};

  [[nodiscard]] bool is_provider() const { return name.empty() || product != Product::any; }
  [[nodiscard]] bool matches(const std::string& host) const;
  // The first route that fits, or nullptr. `text` is the query and the body.
  [[nodiscard]] const MockRoute* route_for(const std::string& method, const std::string& path,
                                           const std::string& text) const;
};

struct MockedHosts {
  std::vector<MockedHost> all;  // exact names come before patterns
  std::string error;

  [[nodiscard]] const MockedHost* find(const std::string& host) const;
};

// Reads --mock and its files. With Stripe as the product, Stripe's hosts are mocked too.
MockedHosts mocked_hosts_of(const TrialOptions& options, Product product);

// Whether --mock names another API than a known payment provider's. Requests are then not called charges.
bool mocks_other_api(const TrialOptions& options);

// Why the text is no HOST or HOST:PORT for --mock, or an empty string.
std::string mock_host_error(const std::string& text);
bool is_host_name(std::string_view text);

}  // namespace ackboard::trial
