// Writes a repair into the text of its scenario file.
#pragma once

#include <cstdint>
#include <string>

#include "io/scenario/scenario.hpp"

namespace ackboard {

// Returns `text`, which is a valid scenario in UTF-8, with this seed and with the variant of that name
// changed into `repaired`. Each value changes where it is written, unless that would change another variant;
// it then goes into the variant's own member. Its search is no longer expected to fail, and with `passes_run`
// neither is its run.
//
// Throws std::logic_error if the result is not read back as `repaired`.
std::string repaired_file(const std::string& text, const Variant& repaired, std::uint64_t seed,
                          bool passes_run, bool passes_search);

}  // namespace ackboard
