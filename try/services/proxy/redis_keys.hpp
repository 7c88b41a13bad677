// Checks whether the Redis of a --proxy holds someone's keys.
#pragma once

#include "try/core/url.hpp"
#include "try/process/protection.hpp"
#include "try/services/request_check.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

// Returns the error that refuses the server. It asks the server only until that has responded once, and
// blocks meanwhile. The URL's host must have passed resolve_allowed().
std::string redis_refusal(const TrialOptions& options, const std::string& name, const Url& url);

// Like redis_refusal(), for a command of the consumer in that database, which may not be the one of the URL.
// A server that has not responded is not asked again.
std::string redis_command_refusal(const TrialOptions& options, const std::string& name, const Url& url,
                                  const std::string& command, const std::string& database,
                                  const Caller& caller = {});

// Applies redis_command_refusal() to a connection of an option's command. The check is empty if no database
// had keys.
RequestCheck redis_request_check(const TrialOptions& options, const std::string& name, const Url& url,
                                 const Caller& caller);

}  // namespace ackboard::trial
