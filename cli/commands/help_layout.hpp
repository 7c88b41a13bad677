// The layout of --help. CLI11's own layout changes between its releases, and the man page, the shell
// completions and the docs all depend on it.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

namespace ackboard {

struct HelpGroup {
  std::string title;
  std::string options;  // their names in order, separated by spaces
};

// Subcommands that are added later inherit the layout. `opening` follows the usage line. Options that no
// group lists come last.
void use_help_layout(CLI::App& app, const std::string& opening = "",
                     const std::vector<HelpGroup>& groups = {});

// The help for -h of the command that was parsed. A command with an opening shows only that, its subcommands
// and its first group of options, so that the help fits a screen.
std::string short_help(const CLI::App& app);

}  // namespace ackboard
