// Converts a text file to UTF-8, whichever encoding an editor or a shell saved it in.
#pragma once

#include <string>
#include <string_view>

namespace ackboard {

// Returns the text as UTF-8 without a byte order mark. The input may be UTF-8, UTF-16 or UTF-32 (in either
// byte order, with or without a byte order mark), or Windows-1252. Every character keeps its line and column.
//
// If the input is none of these, the result is invalid UTF-8 from the first bad character on, so that the
// parser reports that position. Converting a result again does not change it.
std::string as_utf8(std::string_view bytes);

}  // namespace ackboard
