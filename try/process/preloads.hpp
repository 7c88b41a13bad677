// Scripts that Node, Python or Ruby loads before the consumer's own code.
#pragma once

#include "try/process/consumer.hpp"

namespace ackboard::trial {

// Writes the script into the trial's folder, and has the consumer load it. The ending of `name` selects the
// runtime: .cjs, .py or .rb.
void add_preload(Consumer& consumer, const std::string& folder, const std::string& name,
                 std::string_view script);

// Creates a file and its folders, unless it exists. Returns its path, and throws if it cannot.
std::string write_trial_file(const std::string& path, std::string_view text);

// Puts the consumer's prefixes before the values that its variables have, or that they would inherit.
void apply_prefixes(Consumer& consumer);

}  // namespace ackboard::trial
