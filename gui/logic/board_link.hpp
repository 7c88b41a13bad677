// A whole scenario as a code that fits into the fragment of a link.
//
// The code is "ABS1_", followed by these bytes in base64url without padding:
//   4    The length of the payload, big-endian.
//   any  The payload as a zlib stream (RFC 1950): the selected variant's name, which may be empty, a zero
//        byte, and the scenario file in UTF-8.
//   4    XXH32 with seed 0 of all the bytes above, big-endian.
//
// A solution to a level has a shorter code of its own: see levels/level/board_code.hpp.
#pragma once

#include <cstddef>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

namespace ackboard {

// The digit is the version of the format.
inline constexpr std::string_view kScenarioCodeStart = "ABS1_";
inline constexpr std::size_t kLongestScenarioCode = 65'536;     // characters
inline constexpr std::size_t kLargestSharedScenario = 1 << 20;  // bytes, before compression

struct SharedScenario {
  std::string variant;  // the variant to show; empty if the scenario has none
  std::string text;     // of a scenario file
};

// Returns nothing if the scenario exceeds one of the limits above.
std::optional<std::string> scenario_code(const SharedScenario& shared);

// Whether the text starts like a scenario code of any version, in any case.
bool looks_like_scenario_code(std::string_view text);

// Fails with a sentence about the link, and never throws on bad input. It does not validate the scenario.
std::expected<SharedScenario, std::string> decode_scenario(std::string_view code);

struct LinkParts {
  std::string level;  // the value of "level" in the query
  std::string code;   // the fragment, or the whole text if it is no address
};

// Splits a link or a bare code. It drops the line breaks, brackets and punctuation that mail and chat add.
LinkParts link_parts(std::string_view text);

// Whether a word of the command line is a link to the player or a code.
bool looks_like_link(std::string_view text);

}  // namespace ackboard
