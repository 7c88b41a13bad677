// The hosts of --mock, and what their response files say.
#pragma once

#include <expected>

#include "try/services/mock/api_rules.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

struct MockedHost {
  std::string name;  // in lower case, and may start with "*."; empty for $PAYMENTS_URL
  std::uint16_t port = 443;
  Product product = Product::any;  // of a provider whose objects Ackboard knows
  ApiFile file{};                  // the user's

  [[nodiscard]] bool is_provider() const { return name.empty() || product != Product::any; }
  [[nodiscard]] bool matches(const std::string& host) const;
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

// Fails unless the text is a HOST or HOST:PORT that --mock accepts.
std::expected<void, std::string> check_mock_host(const std::string& text);
bool is_host_name(std::string_view text);

}  // namespace ackboard::trial
