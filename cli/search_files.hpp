// `ackboard search` as a CI check.
#pragma once

#include <optional>
#include <string>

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

}  // namespace ackboard
