// `search --out`: the first counterexample as a scenario file.
#pragma once

#include <expected>
#include <string>

#include "verdict/search/scenario_search.hpp"

namespace ackboard {

// Fails if the counterexample must not go to `file`. `scenario` is the text that is searched.
std::expected<void, std::string> check_counterexample_file(const std::string& file,
                                                           const std::string& scenario);

// Reduces the first counterexample to the fewest jobs until the context stops it, writes it, and records the
// outcome in `search`. Returns false if the file cannot be written.
bool write_counterexample(const std::string& file, ScenarioSearch& search, const Context& context);

// The first counterexample as a scenario, with all its jobs. Empty if there is none.
std::string counterexample_text(const ScenarioSearch& search);

}  // namespace ackboard
