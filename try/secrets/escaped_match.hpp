// Recognizes a value in text that has been escaped, wrapped or cut.
#pragma once

#include <cstddef>
#include <string_view>

namespace ackboard::trial {

// The size of the value's occurrence at the start of `text`, or 0. Its characters may be escaped as in JSON,
// XML, Markdown, Mermaid, CSV, a URL or a shell word, and lines may break between them. The first eight or
// more characters also count if "..." follows them.
std::size_t escaped_match(std::string_view text, std::string_view value);

}  // namespace ackboard::trial
