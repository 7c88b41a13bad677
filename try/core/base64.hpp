// Base64, and its marks in the template of a message.
#pragma once

#include <string>
#include <string_view>

namespace ackboard::trial {

// fill_template() encodes the text between these two.
inline constexpr std::string_view kBase64Start = "{base64}", kBase64End = "{/base64}";

std::string base64_of(std::string_view bytes);
// Returns an empty string if the text is no Base64. The padding is optional.
std::string bytes_of_base64(std::string_view text);

}  // namespace ackboard::trial
