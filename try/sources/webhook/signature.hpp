// How a payment provider signs the events that it sends.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace ackboard::trial {

// HMAC with SHA-256, in hexadecimal digits.
std::string hmac_sha256(std::string_view secret, std::string_view text);

// The value of the header Stripe-Signature: "t=1700000000,v1=...", over "1700000000.BODY".
std::string stripe_signature(std::string_view secret, std::int64_t unix_seconds, std::string_view body);

}  // namespace ackboard::trial
