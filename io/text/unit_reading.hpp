// Reads amounts on behalf of a parameter. unit_text.hpp declares the plain parse_amount().
#pragma once

#include <cstdint>
#include <expected>
#include <string_view>

#include "io/text/unit_text.hpp"

namespace ackboard {

// Reads an amount. If the text has no unit, the error proposes the unit that brings the number closest to
// `typical`, which is in base units: "30 s" for a lease of 30, and "30000 ms" for a lease of 30000. With a
// `typical` of 0 it uses a typical value of the quantity.
std::expected<std::int64_t, AmountError> parse_amount(Quantity quantity, std::string_view text,
                                                      std::int64_t typical);

// True if the text is an amount or an attempt at one, so that an error about its unit or number would help.
bool looks_like_amount(Quantity quantity, std::string_view text);

}  // namespace ackboard
