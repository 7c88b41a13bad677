// Reads a text as a list of elements, whether it is an array of PostgreSQL or JSON, or has commas or lines.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

namespace ackboard::trial {

// A recorded change keeps at most this much of a value, apart from the elements that a list gains.
inline constexpr std::size_t kLongestStoredValue = 2'000;
// A column with this ending has the size and a checksum of what was cut from such a value.
inline constexpr const char* kRestOfValue = ".(rest)";

// The elements that only `after` has, wherever they stand. Returns nothing if it lacks an element of
// `before`.
std::optional<std::vector<std::string_view>> added_elements(std::string_view before, std::string_view after);

}  // namespace ackboard::trial
