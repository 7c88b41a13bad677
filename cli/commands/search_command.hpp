// The options that `search` and `fix` share.
#pragma once

#include <optional>

#include "cli/commands/command.hpp"
#include "cli/search_files.hpp"

namespace ackboard {

// --faults and --kinds. `settings` must outlive the parsing.
void add_fault_options(CLI::App& app, SearchPolicy& settings);
void add_budget_option(CLI::App& app, std::optional<Duration>& budget);

}  // namespace ackboard
