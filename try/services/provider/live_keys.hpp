// The guard that keeps a consumer with a live API key from starting: its retries would move real money.
#pragma once

#include <expected>
#include <string>

#include "try/trial.hpp"

namespace ackboard::trial {

// Searches the consumer's environment, its command, and the .env files that it loads. Fails if it finds a
// live key. The error says where the key is, without showing it.
std::expected<void, std::string> check_no_live_key(const TrialOptions& options);
// A warning for each live key in a .env file that the consumer may not load, such as .env.production.
std::vector<std::string> live_key_warnings(const TrialOptions& options);

inline constexpr const char* kStripeTestKey = "sk_test_ackboard";
// How to set another key, if the output of a consumer that has failed quotes that one.
std::string test_key_advice(const TrialOptions& options, const std::string& output);

}  // namespace ackboard::trial
