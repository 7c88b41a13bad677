// Ackboard passes migration files to the database's client, and imitates no tool's transactions, callbacks
// or syntax. After an error, it names the command of the tool instead.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

// Sentences for a --migrate that has failed, each after a space. Empty unless it lists readable SQL files.
std::string migration_tool_advice(const TrialOptions& options);

}  // namespace ackboard::trial
