// What the planner and the checker know about the mock provider.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace ackboard::trial {

enum class Product : std::uint8_t { any, stripe, paypal, checkout_com };

// The names are indexed by Product. They are also those of a board's `product`.
inline constexpr std::array<std::string_view, 4> kProductNames{"", "stripe", "paypal", "checkout_com"};

// How the provider treats idempotency keys, as on a board.
struct ProviderRules {
  bool knows_keys = true;         // otherwise each request is a new one
  bool requires_key = false;      // a request without a key gets 400
  bool compares_requests = true;  // otherwise a known key gets the first response, whatever the parameters
  bool replays_errors = false;    // otherwise a failed request runs again
  Product product = Product::any;
};

// A request's path without its IDs: "/v1/charges/*/capture" for "/v1/charges/ch_12/capture".
std::string operation_of(std::string_view path);

// An operation at a host of --mock starts with that host, and one at the provider with its path.
inline bool is_api_operation(std::string_view operation) { return !operation.empty() && operation[0] != '/'; }

// Whether the operation only creates a payment intent that another one confirms. An extra one moves no money.
bool is_preparation(const std::string& operation, const std::vector<std::string>& operations);

}  // namespace ackboard::trial
