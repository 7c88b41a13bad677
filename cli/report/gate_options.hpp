// The options of a CI check.
#pragma once

#include "cli/command.hpp"
#include "cli/commands.hpp"

namespace ackboard {

// Adds --report, --baseline, --fail-on and --quiet. `arguments` must outlive the parsing.
void add_gate_options(CLI::App& app, GateArguments& arguments);

}  // namespace ackboard
