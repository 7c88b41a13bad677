#include "io/text/unit_reading.hpp"

#include <algorithm>
#include <charconv>
#include <expected>
#include <initializer_list>
#include <limits>
#include <numeric>
#include <optional>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "io/text/decimal_text.hpp"
#include "io/text/notation.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/say.hpp"
#include "io/text/spelling.hpp"
#include "io/text/unit_table.hpp"

namespace ackboard {
namespace {

using Amount = std::expected<std::int64_t, AmountError>;

constexpr std::int64_t kLargest = std::numeric_limits<std::int64_t>::max();
constexpr std::size_t kMostDigits = 18;  // the largest power of ten that fits 64 bits

// One number and its unit: "1.50 s" has the digits "1", the decimals "5" and the unit "s".
struct AmountTerm {
  std::string_view digits, decimals, unit;

  [[nodiscard]] std::string number() const {
    return std::string(digits) + (decimals.empty() ? "" : ".") + std::string(decimals);
  }
};

std::string_view take_digits(std::string_view& text) {
  const auto end = std::find_if_not(text.begin(), text.end(), is_digit);
  const std::string_view digits = text.substr(0, static_cast<std::size_t>(end - text.begin()));
  text.remove_prefix(digits.size());
  return digits;
}

// Removes one term from the front. Only a duration can have several ("1m30s").
std::optional<AmountTerm> take_term(Quantity quantity, std::string_view& text) {
  AmountTerm term;
  term.digits = take_digits(text);
  if (term.digits.empty()) return std::nullopt;
  if (text.starts_with('.')) {
    text.remove_prefix(1);
    term.decimals = take_digits(text);
    if (term.decimals.empty()) return std::nullopt;
  }
  term.decimals = term.decimals.substr(0, term.decimals.find_last_not_of('0') + 1);
  const std::string_view unit =
      quantity == Quantity::duration ? text.substr(0, text.find_first_of("0123456789")) : text;
  text.remove_prefix(unit.size());
  term.unit = trimmed(unit);
  return term;
}

// {1} is the text.
std::unexpected<AmountError> amount_error(std::string_view text, std::string_view english,
                                          std::string_view second = {}, std::string_view third = {}) {
  return std::unexpected(AmountError{say(english, {in_quotes(text), second, third})});
}

Amount out_of_range(std::string_view text, std::string_view english, std::string_view second) {
  auto failure = amount_error(text, english, second);
  failure.error().out_of_range = true;
  return failure;
}

std::string unit_list(const QuantityRow& row) {
  std::vector<std::string> names;
  for (const UnitRow& unit : row.units) {
    if (unit.use != UnitRow::Use::alias && !unit.name.empty()) names.emplace_back(unit.name);
  }
  return alternatives(names);
}

Amount too_fine(const QuantityRow& row, std::string_view text) {
  const bool whole = row.finest == "1";
  if (whole) return amount_error(text, later("{1} has a fraction; expected {2}."), say(row.expected));
  return amount_error(text, later("{1} is finer than {2}; expected a multiple of that."), row.finest);
}

Amount too_large(const UnitRow& unit, std::string_view text) {
  const std::string gap =
      unit.name.empty() || unit.name.starts_with('/') || unit.name.starts_with('%') ? "" : " ";
  return out_of_range(text, later("{1} is too large; expected at most {2}."),
                      std::to_string(kLargest / unit.scale) + gap + std::string(unit.name));
}

// The decimals of one unit in base units; none if they are no whole number of them.
std::optional<std::int64_t> fraction_of(std::string_view decimals, std::int64_t scale) {
  if (decimals.empty()) return 0;
  if (decimals.size() > kMostDigits) return std::nullopt;
  std::int64_t numerator = 0, denominator = 1;
  for (const char digit : decimals) {
    numerator = numerator * 10 + (digit - '0');
    denominator *= 10;
  }
  const std::int64_t common = std::gcd(numerator, denominator);
  denominator /= common;
  if (scale % denominator != 0) return std::nullopt;
  return numerator / common * (scale / denominator);  // less than the scale
}

Amount measure(const QuantityRow& row, const UnitRow& unit, std::string_view text, const AmountTerm& term) {
  std::int64_t whole = 0;
  const char* end = term.digits.data() + term.digits.size();
  // NOLINTNEXTLINE(bugprone-suspicious-stringview-data-usage): the end is passed too
  const bool fits = std::from_chars(term.digits.data(), end, whole).ec == std::errc{};
  const std::optional<std::int64_t> fraction = fraction_of(term.decimals, unit.scale);
  if (!fraction) return too_fine(row, text);
  if (!fits || whole > (kLargest - *fraction) / unit.scale) return too_large(unit, text);
  const std::int64_t scaled = whole * unit.scale + *fraction;
  const std::int64_t rest = scaled % unit.divisor;
  const std::int64_t amount = scaled / unit.divisor + (rest * 2 >= unit.divisor ? 1 : 0);
  if (amount == 0 && scaled > 0) return too_fine(row, text);
  return amount;
}

// Proposes the unit that brings the number closest to `typical`. The candidates are the units that people
// leave out: minutes and longer ones only where the typical value is that long.
std::string_view proposed_unit(Quantity quantity, const AmountTerm& term, std::int64_t typical) {
  constexpr std::int64_t kOneMinute = 60'000'000'000;
  std::vector<std::string_view> candidates;
  if (quantity == Quantity::money) return "USD";
  if (quantity == Quantity::rate) return "/s";
  if (quantity == Quantity::memory) candidates = {"MB", "GB", "B"};
  if (quantity == Quantity::duration) candidates = {"s", "ms"};
  if (quantity == Quantity::duration && typical > kOneMinute) candidates = {"s", "ms", "min", "h", "d"};
  double number = 0;
  for (const char digit : term.digits.substr(0, kMostDigits)) number = number * 10 + (digit - '0');
  if (number == 0) return quantity == Quantity::memory ? "GB" : "s";  // nobody means 0.5 ms or 0.5 MB
  const auto distance = [&](std::string_view name) {
    const double ratio =
        number * static_cast<double>(find_unit(quantity, name)->scale) / static_cast<double>(typical);
    return std::max(ratio, 1 / ratio);
  };
  return *std::min_element(
      candidates.begin(), candidates.end(),
      [&](std::string_view left, std::string_view right) { return distance(left) < distance(right); });
}

Amount no_unit(Quantity quantity, std::string_view text, const AmountTerm& term, std::int64_t typical) {
  const QuantityRow& row = quantity_row(quantity);
  const std::string_view unit = proposed_unit(quantity, term, typical > 0 ? typical : row.typical);
  const std::string proposed = term.number() + (unit.starts_with('/') ? "" : " ") + std::string(unit);
  return row.units.size() > 1 ? amount_error(text, later("{1} has no unit; write {2}, or use one of {3}."),
                                             in_quotes(proposed), unit_list(row))
                              : amount_error(text, later("{1} has no unit; write {2}."), in_quotes(proposed));
}

Amount wrong_unit(Quantity quantity, std::string_view text, const AmountTerm& term) {
  const QuantityRow& row = quantity_row(quantity);
  const std::string lower = lower_case(term.unit);
  const auto is_any_of = [&lower](std::initializer_list<std::string_view> names) {
    return std::find(names.begin(), names.end(), lower) != names.end();
  };
  if (quantity == Quantity::duration && term.unit == "M") {
    return amount_error(text,
                        later("{1} is ambiguous: \"M\" can mean minutes or months. Write {2} for minutes."),
                        in_quotes(term.number() + " min"));
  }
  if (quantity == Quantity::duration && is_any_of({"mo", "month", "months", "y", "yr", "year", "years"}))
    return amount_error(
        text, later("{1} is ambiguous: months and years vary in length. Write days, such as \"30 d\"."));
  if (quantity == Quantity::duration && term.unit == ":")
    return amount_error(
        text,
        later("{1} is ambiguous: it is not of the form hh:mm:ss. Write the units, such as \"1 min 30 s\"."));
  if (quantity == Quantity::memory && is_any_of({"k", "m", "g", "t"})) {
    const std::string start = term.number() + ' ' + capitalized(lower);
    return amount_error(
        text,
        later("{1} is ambiguous: the unit is decimal in Kubernetes and binary in Docker. Write {2} or {3}."),
        in_quotes(start + "B"), in_quotes(start + "iB"));
  }
  if (quantity == Quantity::money &&
      (lower.find('/') != std::string::npos || lower.find("per ") != std::string::npos))
    return amount_error(
        text, later("{1} is not a monthly price in USD. Write one such as \"12 USD\" or \"$12/mo\"."));
  const std::string list = unit_list(row);
  if (list.empty())
    return amount_error(text, later("{1} has something after the number; expected {2}."), say(row.expected));
  return amount_error(text, later("{1} has the unknown unit {2}; expected {3}."), in_quotes(term.unit), list);
}

// Rejects a separator between digits. "1,500" is 1500 in English and 1.5 in German.
std::expected<void, AmountError> check_separators(Quantity quantity, std::string_view text,
                                                  const std::string& plain) {
  const auto is_separator_at = [&plain](std::size_t at) {
    return at > 0 && at + 1 < plain.size() && is_digit(plain[at - 1]) && is_digit(plain[at + 1]) &&
           std::string_view(", _'").find(plain[at]) != std::string_view::npos;
  };
  std::string joined;
  std::size_t separators = 0, last = 0;
  bool are_thousands = !plain.starts_with('0');
  for (std::size_t at = 0; at < plain.size(); ++at) {
    if (!is_separator_at(at)) {
      joined += plain[at];
      continue;
    }
    ++separators;
    last = at;
    std::string_view rest = std::string_view(plain).substr(at + 1);
    are_thousands = are_thousands && take_digits(rest).size() == 3;
  }
  if (separators == 0) return {};
  const bool has_point = plain.find('.') != std::string::npos;
  const bool may_be_decimal =
      separators == 1 && plain[last] == ',' && !has_point && quantity != Quantity::count;
  std::string with_point = plain;
  with_point[last] = '.';
  if (may_be_decimal && are_thousands) {
    return amount_error(
        text, later("{1} is ambiguous: a comma can separate thousands or decimals. Write {2} or {3}."),
        in_quotes(joined), in_quotes(with_point));
  }
  if (may_be_decimal)
    return amount_error(text, later("{1} has a decimal comma; write {2}."), in_quotes(with_point));
  if (are_thousands && (!has_point || plain.find('.') > last))
    return amount_error(text, later("{1} has a thousands separator; write {2}."), in_quotes(joined));
  return amount_error(text,
                      later("{1} has a separator between its digits; use only digits and a decimal point."));
}

// Adds up the terms of `rest`. `text` is the original, for error messages.
Amount sum_of_terms(Quantity quantity, std::string_view text, std::string_view rest, std::int64_t typical) {
  const QuantityRow& row = quantity_row(quantity);
  const UnitRow* previous = nullptr;
  std::int64_t sum = 0;
  do {
    const std::optional<AmountTerm> term = take_term(quantity, rest);
    if (!term)
      return amount_error(text, later("{1} is not {2}; expected {3}."), say(row.noun), say(row.expected));
    // After hours, "M" cannot mean months.
    const bool is_minutes = term->unit == "M" && previous != nullptr && previous->name == "h";
    const UnitRow* const unit = find_unit(quantity, is_minutes ? "min" : term->unit);
    if (unit == nullptr && !term->unit.empty()) return wrong_unit(quantity, text, *term);
    if (unit == nullptr && previous == nullptr) return no_unit(quantity, text, *term, typical);
    if (unit == nullptr || (previous != nullptr && unit->scale >= previous->scale)) {
      return amount_error(
          text, later("{1} needs a unit after each number, with the largest first, such as \"1 min 30 s\"."));
    }
    Amount amount = measure(row, *unit, text, *term);
    if (!amount) return amount;
    if (*amount > kLargest - sum) return too_large(*unit, text);
    sum += *amount;
    previous = unit;
  } while (!rest.empty());
  return sum;
}

}  // namespace

Amount parse_amount(Quantity quantity, std::string_view text, std::int64_t typical) {
  const std::string plain = with_plain_spaces(text);
  if (auto checked = check_separators(quantity, text, plain); !checked)
    return std::unexpected(std::move(checked.error()));
  std::string standard = in_standard_notation(quantity, plain);
  if (standard.starts_with('.')) standard.insert(0, 1, '0');
  const bool is_negative = standard.starts_with('-');
  Amount amount =
      sum_of_terms(quantity, text, std::string_view(standard).substr(is_negative ? 1 : 0), typical);
  if (is_negative && (amount || amount.error().out_of_range))
    return out_of_range(text, later("{1} is negative; expected at least {2}."), quantity_row(quantity).zero);
  return amount;
}

Amount parse_amount(Quantity quantity, std::string_view text) { return parse_amount(quantity, text, 0); }

std::expected<Duration, std::string> parse_duration(std::string_view text) {
  Amount amount = parse_amount(Quantity::duration, text);
  if (!amount) return std::unexpected(std::move(amount.error().sentence));
  return Duration{*amount};
}

bool looks_like_amount(Quantity quantity, std::string_view text) {
  const std::string standard = in_standard_notation(quantity, with_plain_spaces(text));
  return !standard.empty() &&
         (is_digit(standard.front()) || standard.front() == '-' || standard.front() == '.');
}

}  // namespace ackboard
