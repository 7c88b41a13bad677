// Checks whether the Redis of a --proxy holds someone's keys.
#pragma once

#include <expected>

#include "try/core/url.hpp"
#include "try/process/protection.hpp"
#include "try/services/request_check.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

// Fails if the server has keys, or rejects the request to count them. It asks the server only until that has
// responded once, and blocks meanwhile. The URL's host must have passed resolve_allowed().
std::expected<void, std::string> check_redis_is_empty(const TrialOptions& options, const std::string& name,
                                                      const Url& url);

// Fails if the consumer's command could reach the user's keys, in the URL's database or in `database`.
// A server that has not responded is not asked again.
std::expected<void, std::string> check_redis_command(const TrialOptions& options, const std::string& name,
                                                     const Url& url, const std::string& command,
                                                     const std::string& database, const Caller& caller = {});

// Applies check_redis_command() to a connection of an option's command. The check is empty if no database
// had keys.
RequestCheck redis_request_check(const TrialOptions& options, const std::string& name, const Url& url,
                                 const Caller& caller);

}  // namespace ackboard::trial
