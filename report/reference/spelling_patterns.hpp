// Regular expressions for the spellings that io/text/spelling.hpp and notation.hpp read. JSON Schema has
// no flag for letter case, so each letter becomes a class such as [aA]. A pattern may accept more than the
// reader, but never less.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "io/text/unit_text.hpp"

namespace ackboard {

// Matches one space. It accepts every character outside printable ASCII, which covers the invisible spaces
// both in validators that match characters and in those that match bytes.
inline constexpr std::string_view kSpacePattern = "[^!-~]";

// Matches any of the texts, in any letter case.
std::string any_case_pattern(std::span<const std::string_view> texts);

// Matches every spelling of any of the words.
std::string words_pattern(std::span<const std::string_view> words);

// Matches an amount of the quantity in any notation.
std::string amount_pattern(Quantity quantity);

}  // namespace ackboard
