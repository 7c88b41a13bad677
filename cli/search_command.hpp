// The arguments that `search`, `merge` and `fix` share.
#pragma once

#include <optional>

#include "cli/command.hpp"
#include "cli/gate.hpp"
#include "verdict/search/scenario_search.hpp"

namespace ackboard {

struct SearchArguments : GateArguments {
  SearchPolicy settings{};
  std::uint32_t threads = 1;
  bool allows_empty = false;  // it is no error if every variant is expected to fail
  std::optional<std::string> out{};

  // `settings`, with what follows from the other arguments.
  [[nodiscard]] SearchPolicy search_settings() const;
};

// Searches each file, prints its result, and writes the reports.
ExitStatus search_files(const SearchArguments& arguments, Console& console);

// --faults and --kinds. `settings` must outlive the parsing.
void add_fault_options(CLI::App& app, SearchPolicy& settings);
void add_budget_option(CLI::App& app, std::optional<Duration>& budget);

}  // namespace ackboard
