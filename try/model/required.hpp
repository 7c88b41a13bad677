// The member "required" of a stored trial lists what its command had and the file must not hold, such as a
// secret. An entry is "--OPTION", "--OPTION NAME" for a repeatable option, or "command".
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

inline constexpr const char* kRequiredCommand = "command";

std::vector<std::string> required_of(const TrialOptions& options);
void add_required(TrialOptions& options, const std::string& entry);
// Requires the options that are masked in a scenario, and the stores and variables that it does not hold.
void require_unshared(TrialOptions& shared, const TrialOptions& whole);
bool is_required_entry(const std::string& entry);

// `options` has the file and the `flags` of the command line. Removes the entries that the flags give, and
// returns those that the environment does not give either.
std::vector<std::string> settle_required(TrialOptions& options, const TrialOptions& flags);
// The error for such entries.
std::string missing_required_error(const std::vector<std::string>& missing);

}  // namespace ackboard::trial
