// Reads the data in a pickle of Python, as caches and sessions store it. Nothing is executed.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace ackboard::trial {

// Returns JSON, or the bare text of a string. An object becomes its attributes, or else its constructor's
// arguments. Returns nothing unless the bytes are a pickle of protocol 2 to 5 and of a moderate size.
std::optional<std::string> unpickled(std::string_view bytes);

}  // namespace ackboard::trial
