// The values of --message and --headers.
#pragma once

#include <expected>

#include "try/services/provider/fields.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

// Fails if --message has a name that the source does not know.
std::expected<void, std::string> check_message_option(const TrialOptions& options,
                                                      const std::vector<std::string_view>& names);
// The template that --message gives for the name.
std::optional<std::string> message_property(const TrialOptions& options, std::string_view name);
// The object of --headers for a payment. It is no object if the option is invalid.
Fields headers_for(const TrialOptions& options, JobId id);
std::expected<void, std::string> check_headers_option(const TrialOptions& options);

}  // namespace ackboard::trial
