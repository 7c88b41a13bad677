// The errors that the mock provider can be made to return. A response file has the form of each error without
// a status.
#pragma once

#include "try/core/kind.hpp"
#include "try/core/provider_rules.hpp"

namespace ackboard::trial {

// Only a request that takes money from a card can be declined.
inline bool can_be_declined(const std::string& operation, const std::vector<std::string>& operations) {
  constexpr std::array kEndings{"/charges",  "/charge", "/payment_intents", "/payment_intents/*/confirm",
                                "/payments", "/pay",    "/capture"};
  return !is_preparation(operation, operations) &&
         std::ranges::any_of(kEndings, [&](const char* ending) { return operation.ends_with(ending); });
}

inline constexpr ServiceError kRateLimit{
    .trace = "The provider responds that it gets too many requests, and does nothing.",
    .kind = ErrorKind::rate_limited};

inline constexpr std::array kLookupErrors{
    ServiceError{.trace = "The provider returns an error (503).", .can_last = true}, kRateLimit};

inline constexpr std::array kChargeErrors{
    ServiceError{.trace = "The provider returns an error (503) and charges nothing.", .can_last = true},
    ServiceError{.trace = "The provider responds that the first request is still in progress.",
                 .kind = ErrorKind::in_progress},
    kRateLimit,
    ServiceError{.trace = "The provider declines the card.",
                 .kind = ErrorKind::declined,
                 .can_last = true,
                 .fits = can_be_declined}};

inline constexpr std::array kGatewayErrors{
    ServiceError{.trace = "A gateway replaces the provider's response with an error (504).",
                 .status = 504,
                 .message = "No response came in time."}};

// The same errors for a host of --mock, which may have nothing to do with cards.
template <std::size_t size>
constexpr std::array<ServiceError, size> with_traces(std::array<ServiceError, size> errors,
                                                     const std::array<std::string_view, size>& traces) {
  for (std::size_t i = 0; i < size; ++i) errors.at(i).trace = traces.at(i);
  return errors;
}

inline constexpr std::string_view kApiUnavailable = "The API returns an error and does nothing.",
                                  kApiRateLimit = "The API responds that it gets too many requests.";
inline constexpr std::array kApiLookupErrors = with_traces(kLookupErrors, {kApiUnavailable, kApiRateLimit});
inline constexpr std::array kApiCallErrors = with_traces(
    kChargeErrors, {kApiUnavailable, "The API responds that the first request is still in progress.",
                    kApiRateLimit, "The API declines the payment."});
inline constexpr std::array kApiGatewayErrors =
    with_traces(kGatewayErrors, {"A gateway replaces the API's response with an error (504)."});

}  // namespace ackboard::trial
