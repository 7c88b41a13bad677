// A scenario's text in which one part does what a guest was seen to do; all else, comments too, stays as its
// author wrote it.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "try/model/design.hpp"

namespace ackboard::trial {

// Nothing: the file has no such part.
std::optional<std::string> with_design(std::string_view text, std::string_view part, const Design& design);

}  // namespace ackboard::trial
