// Options that stand for longer ones.
#pragma once

#include <expected>

#include "try/trial.hpp"

namespace ackboard::trial {

// Calls SourceKind::expand_message, if the source has one.
std::expected<void, std::string> expand_message_of_source(TrialOptions& options);
// Turns --id, --task, --github and --shopify into a payload and --lambda into a command, and checks the
// options that depend on others. Call this once, before run_trial().
std::expected<void, std::string> expand_shorthands(TrialOptions& options);

}  // namespace ackboard::trial
