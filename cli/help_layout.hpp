// The layout of --help. CLI11's own layout changes between its releases, and the man page, the shell
// completions and the docs all depend on this text.
#pragma once

#include <CLI/CLI.hpp>

namespace ackboard {

// Gives `app` the same help with every supported CLI11. Call it before adding subcommands, which inherit it.
void use_help_layout(CLI::App& app);

}  // namespace ackboard
