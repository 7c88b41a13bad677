// Writes the player's edits into the text that the scenario came from.
#pragma once

#include <string>
#include <string_view>

#include "io/document/document.hpp"

namespace ackboard {

// Returns `source` with the content of `edited`. Comments stay, and so does the spelling of all that is
// unchanged. Precondition: `source` is a JSON document in UTF-8.
std::string with_edits_written(std::string_view source, const Node& edited);

}  // namespace ackboard
