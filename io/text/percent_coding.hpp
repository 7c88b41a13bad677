// Percent coding, as in URLs (RFC 3986).
#pragma once

#include <string>
#include <string_view>

namespace ackboard {

// Escapes every byte except ASCII letters, digits and the signs in `kept`.
std::string percent_encoded(std::string_view text, std::string_view kept = "-._~");

// A percent sign stays as it is unless two hexadecimal digits follow it.
std::string percent_decoded(std::string_view text);

}  // namespace ackboard
