// Changes the values of a JSON text, and keeps its comments and its layout.
#pragma once

#include <string>
#include <string_view>

#include "io/document/document.hpp"

namespace ackboard {

// Whether both have the same content. The order of an object's members does not matter.
bool is_same_value(const Node& one, const Node& other);

// The value as JSON, with a space after each comma and colon.
std::string one_line_text(const Node& node);

// Returns `text` with the content of `after`. Every comment stays, also that of a removed value.
// Precondition: `text` is UTF-8, and `before` was parsed from it.
std::string edited_text(std::string_view text, const Node& before, const Node& after);

}  // namespace ackboard
