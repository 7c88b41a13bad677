// Recognizes the notations and unit names that other tools use for amounts. docs/scenarios.md lists them, and
// report/reference/spelling_patterns.cpp describes the same forms for the JSON schema.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "io/text/unit_table.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {

// Rewrites an amount as numbers followed by units: "PT1M30S" becomes "1min30s", "00:01:30" becomes
// "00h01min30s", and "$12/mo" becomes "12 USD". Any other text is returned unchanged. `text` has plain
// spaces.
std::string in_standard_notation(Quantity quantity, std::string_view text);

// Returns the unit that `name` is a spelling of, or null. `name` has plain spaces.
const UnitRow* find_unit(Quantity quantity, std::string_view name);

// Returns the unit's name and its other spellings.
std::vector<std::string_view> spellings_of(const UnitRow& unit);

// The only unit whose letter case matters: "m" is minutes or millicores, but "M" may be months or millions.
inline constexpr std::string_view kLowerCaseUnit = "m";

// The words that may come between the number and the "/" or "per" of a rate, as in "200 req/s".
std::span<const std::string_view> rate_nouns();

// The currency signs that may come before the number of a price, in lower case.
std::span<const std::string_view> currency_prefixes();

// The endings that say that a price is monthly, as every price is.
std::span<const std::string_view> monthly_suffixes();

}  // namespace ackboard
