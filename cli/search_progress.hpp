// How much a search has to try: said before it begins, and how far it is while it goes on.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "cli/console.hpp"
#include "verdict/search/scenario_search.hpp"

namespace ackboard {

// "[###.................] pairs: 34,567 of 236,329, 3 s, variant 1 of 2". The bar is that of the budget, if
// there is one, and otherwise that of the stage.
std::string search_progress_text(const WorkDone& work, std::chrono::milliseconds passed,
                                 std::optional<Duration> budget, std::size_t variants);

// Says on standard error how much there is to try, and then calls `run` with a context that shows progress.
void search_with_progress(const ScenarioSearch& search, const Context& context, const Console& console,
                          const std::function<void(const Context&)>& run);

}  // namespace ackboard
