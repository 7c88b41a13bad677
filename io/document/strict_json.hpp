// Adapts the JSON that people write to a JSON parser that accepts comments but nothing else.
#pragma once

#include <string>
#include <string_view>

namespace ackboard {

// Replaces trailing commas, and invisible spaces between tokens, with spaces. Strings and comments stay as
// they are, and every byte keeps its offset. Convert the text with as_utf8() first.
std::string strict_json(std::string_view text);

}  // namespace ackboard
