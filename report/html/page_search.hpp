// The section of a page that says what a search of single faults found.
#pragma once

#include <functional>
#include <string>

#include "io/scenario/scenario.hpp"
#include "verdict/run/scenario_run.hpp"
#include "verdict/search/scenario_search.hpp"

namespace ackboard {

// Calls run_search(), with the caller's threads and its display of progress.
using SearchRunner = std::function<void(ScenarioSearch&)>;

// Searches each variant that passes its run, and returns one block of HTML for each. The work is bounded by
// counts and not by a clock, so the page is the same on every machine. For a variant that is too large, the
// block gives the command instead; `file` and `read` are its arguments.
std::string search_section_html(const Scenario& scenario, const ScenarioResult& result,
                                const std::string& file, const ReadOptions& read, const SearchRunner& run);

// The verdict on the first variant, with its margins or its counterexamples. An unfinished search recommends
// `command`.
std::string search_result_html(const ScenarioSearch& search, const std::string& command);

}  // namespace ackboard
