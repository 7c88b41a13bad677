// A board as a short text that can be copied, mailed and put into a link: "AB1_" and the level's name with
// the player's changes, as CBOR and with a checksum, in base64url (RFC 4648) without padding.
//
// The CBOR value is [level name, {path: value}], and its big-endian XXH32 follows it. It has only the changed
// parameters, in base units (nanoseconds, bytes, thousandths of a vCPU, millionths of a USD). Choices and
// steps are names, and a step with options is [name, {option: value}]. So a code survives changes to the text
// format.
//
// Equal boards have equal codes, and a code that is not exactly the one of its board is refused, so a code
// that lost a character never becomes another board.
#pragma once

#include <cstdint>
#include <expected>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "levels/level/changes.hpp"

namespace ackboard {

// base64url of RFC 4648, section 5, without padding.
std::string base64url(std::span<const std::uint8_t> bytes);

// Nothing if the text is not exactly what base64url() makes of some bytes.
std::optional<std::vector<std::uint8_t>> bytes_of_base64url(std::string_view text);

// What a code begins with. The digit is the version of all that follows.
inline constexpr std::string_view kCodeStart = "AB1_";

// Whether it was meant as a code, of whatever version and in whatever case: "ab2_...".
bool looks_like_code(std::string_view text);

std::string board_code(const Level& level, const Changes& changes);

struct DecodedBoard {
  Level level;
  Changes changes;
};

// Fails with a sentence about the code, and never throws on bad input. The level is the first of
// levels_known_as() the code's name that allows its changes.
std::expected<DecodedBoard, std::string> decode_board(std::string_view code);

}  // namespace ackboard
