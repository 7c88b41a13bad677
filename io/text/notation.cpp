#include "io/text/notation.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>

#include "io/text/decimal_text.hpp"
#include "io/text/spelling.hpp"

namespace ackboard {
namespace {

constexpr std::string_view kRateNouns[] = {"req",      "reqs", "requests", "msg", "msgs",
                                           "messages", "jobs", "events",   "ops"};
constexpr std::string_view kCurrencyPrefixes[] = {"$", "us$", "usd"};
constexpr std::string_view kMonthlySuffixes[] = {"/mo", "/month", "/ mo", "/ month", "per month", "a month"};

// ISO 8601, as Azure and Java write durations. Months and years have no fixed length; they get unit names
// that the reader rejects with that reason.
std::optional<std::string> from_iso_8601(std::string_view text) {
  const std::string lower = lower_case(text);
  if (!lower.starts_with('p') || lower.size() < 3 || lower.ends_with('t')) return std::nullopt;
  std::string terms;
  bool is_time = false;
  for (const char letter : std::string_view(lower).substr(1)) {
    const bool follows_digit = !terms.empty() && is_digit(terms.back());
    const std::string_view designators = is_time ? "hms" : "ymwd";
    if (letter == 't' && !is_time && !follows_digit) {
      is_time = true;
      continue;
    }
    const bool is_designator = follows_digit && designators.find(letter) != std::string_view::npos;
    if (!is_designator && !is_digit(letter) && letter != '.') return std::nullopt;
    terms += letter;
    if (letter == 'm') terms += is_time ? "in" : "o";  // "min" or "mo"
  }
  return terms;
}

// hh:mm:ss, as .NET writes durations. A fraction before the first colon would be .NET's days, so there must
// be none.
std::optional<std::string> from_clock(std::string_view text) {
  const std::size_t colon = text.find_first_not_of("0123456789");
  if (colon == 0 || colon == std::string_view::npos || text[colon] != ':') return std::nullopt;
  const std::string_view rest = text.substr(colon + 1);
  const auto is_below_60 = [rest](std::size_t at) {
    return rest[at] >= '0' && rest[at] <= '5' && is_digit(rest[at + 1]);
  };
  if (rest.size() < 5 || !is_below_60(0) || rest[2] != ':' || !is_below_60(3)) return std::nullopt;
  const bool has_fraction =
      rest.size() > 6 && rest[5] == '.' && std::all_of(rest.begin() + 6, rest.end(), is_digit);
  if (rest.size() > 5 && !has_fraction) return std::nullopt;
  return std::string(text.substr(0, colon)) + "h" + std::string(rest.substr(0, 2)) + "min" +
         std::string(rest.substr(3)) + "s";
}

std::string from_price(std::string_view text) {
  for (const std::string_view suffix : kMonthlySuffixes) {
    if (!lower_case(text).ends_with(suffix)) continue;
    text = trimmed(text.substr(0, text.size() - suffix.size()));
    break;
  }
  for (const std::string_view prefix : kCurrencyPrefixes) {
    if (!lower_case(text).starts_with(prefix)) continue;
    text = trimmed(text.substr(prefix.size()));
    return std::string(text) + (!text.empty() && is_digit(text.back()) ? " USD" : "");
  }
  return std::string(text);
}

const UnitRow* find_listed_unit(Quantity quantity, std::string_view name) {
  const std::string lower = lower_case(name);
  if (lower == kLowerCaseUnit && name != kLowerCaseUnit) return nullptr;
  for (const UnitRow& unit : quantity_row(quantity).units) {
    if (unit.name == name) return &unit;
  }
  for (const UnitRow& unit : quantity_row(quantity).units) {
    for (const std::string_view spelling : spellings_of(unit)) {
      if (lower_case(spelling) == lower) return &unit;
    }
  }
  return nullptr;
}

// "/sec", "per second" or "req/s".
const UnitRow* find_rate_unit(std::string_view name) {
  const std::string lower = lower_case(name);
  const std::size_t divider = std::min(lower.find('/'), lower.find("per "));
  if (divider == std::string::npos) return nullptr;
  const std::string_view noun = trimmed(std::string_view(lower).substr(0, divider));
  if (!noun.empty() && std::find(std::begin(kRateNouns), std::end(kRateNouns), noun) == std::end(kRateNouns))
    return nullptr;
  const std::string_view time = trimmed(name.substr(divider + (lower[divider] == '/' ? 1 : 4)));
  const UnitRow* const period = find_listed_unit(Quantity::duration, time);
  return period == nullptr ? nullptr : find_listed_unit(Quantity::rate, "/" + std::string(period->name));
}

}  // namespace

std::string in_standard_notation(Quantity quantity, std::string_view text) {
  if (quantity == Quantity::money) return from_price(text);
  if (quantity == Quantity::duration) {
    if (const std::optional<std::string> terms = from_iso_8601(text)) return *terms;
    if (const std::optional<std::string> terms = from_clock(text)) return *terms;
  }
  return std::string(text);
}

const UnitRow* find_unit(Quantity quantity, std::string_view name) {
  const UnitRow* const unit = find_listed_unit(quantity, name);
  return unit == nullptr && quantity == Quantity::rate ? find_rate_unit(name) : unit;
}

std::vector<std::string_view> spellings_of(const UnitRow& unit) {
  std::vector<std::string_view> spellings{unit.name};
  for (std::string_view rest = unit.spellings; !rest.empty();) {
    spellings.push_back(rest.substr(0, rest.find(' ')));
    rest.remove_prefix(std::min(spellings.back().size() + 1, rest.size()));
  }
  return spellings;
}

std::span<const std::string_view> rate_nouns() { return kRateNouns; }

std::span<const std::string_view> currency_prefixes() { return kCurrencyPrefixes; }

std::span<const std::string_view> monthly_suffixes() { return kMonthlySuffixes; }

}  // namespace ackboard
