// Sets up a search as the command does, for tests that call the library.
#pragma once

#include <cstdint>
#include <string>

#include "verdict/search_verdict.hpp"

namespace ackboard::testing {

// Every kind alone, and pairs of losses and crashes, on one thread.
SearchOptions usual_search(std::uint32_t faults);

// The scenario's first variant, or the named one, without its own faults. Fails the test if the text has an
// error.
Variant searched(const std::string& scenario, const std::string& variant = {});

// The scenario with a JSON merge patch applied. Both may contain comments.
std::string patched(const std::string& scenario, const std::string& patch);

// The text of tests/data/findings/NAME.json.
std::string finding(const std::string& name);

// Whether `run` passes the variant once the schedule is written into its file.
bool passes_with(Variant variant, const std::vector<Injection>& schedule);

}  // namespace ackboard::testing
