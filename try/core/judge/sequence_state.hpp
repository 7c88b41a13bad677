// Judges a run of --sequence, which must end like another run of it, and not like a single message.
#pragma once

#include "try/core/compare/damage.hpp"

namespace ackboard::trial {

// Compares the output of --effects, --effect and --state. Returns whether it is wrong.
bool judge_commands_in_sequence(const History& history, const Run& run, Damages& damages);
// Explains a built-in sequence. If no message did anything, the trial cannot pass.
void add_sequence_notes(const TrialOptions& options, const History& history, TrialAnswer& answer);

}  // namespace ackboard::trial
