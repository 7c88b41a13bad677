#include "verdict/sweep/axis.hpp"

#include <algorithm>
#include <cstdint>
#include <expected>
#include <optional>
#include <utility>

#include "io/text/quoted_text.hpp"

namespace ackboard {
namespace {

// Splits at the commas outside quotes, brackets and braces, so that a value can be any JSON.
std::vector<std::string_view> axis_items(std::string_view text) {
  std::vector<std::string_view> items;
  std::size_t start = 0;
  int depth = 0;
  bool is_quoted = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char each = text[at];
    if (is_quoted && each == '\\') ++at;
    if (each == '"') is_quoted = !is_quoted;
    if (is_quoted) continue;
    if (each == '[' || each == '{') ++depth;
    if (each == ']' || each == '}') --depth;
    if (each != ',' || depth > 0) continue;
    items.push_back(trimmed(text.substr(start, at - start)));
    start = at + 1;
  }
  items.push_back(trimmed(text.substr(start)));
  return items;
}

struct AxisRange {
  std::string word;  // before each amount, as in "poisson 2/s"
  Quantity quantity{};
  std::int64_t first = 0, last = 0;
};

std::optional<AxisRange> range_ends(std::string_view first, std::string_view last) {
  const std::size_t digit = std::min(first.find_first_of(".0123456789"), first.size());
  const std::string_view word = first.substr(0, digit);
  if (last.starts_with(word)) last.remove_prefix(word.size());
  for (const Quantity quantity : {Quantity::count, Quantity::duration, Quantity::memory, Quantity::money,
                                  Quantity::rate, Quantity::processors, Quantity::ratio}) {
    const auto from = parse_amount(quantity, trimmed(first.substr(digit)));
    const auto to = parse_amount(quantity, trimmed(last));
    if (from && to) return AxisRange{std::string(word), quantity, *from, *to};
  }
  return std::nullopt;
}

// Appends the values of a range. Fails with the end of a sentence about the range.
std::expected<void, std::string> add_range(std::string_view item, std::vector<std::string>& values) {
  const std::size_t dots = item.find(".."), colon = std::min(item.find(':', dots), item.size());
  const std::optional<AxisRange> range =
      range_ends(item.substr(0, dots), item.substr(dots + 2, colon - dots - 2));
  if (!range) return std::unexpected("needs two amounts of one kind, such as 1..8 or 5s..30s:5s");
  if (range->first > range->last) return std::unexpected("ends before it starts");
  if (colon == item.size() && range->quantity != Quantity::count)
    return std::unexpected("needs a step or a factor, such as 5s..30s:5s or 1s..1min:x2");
  const std::string_view stated = colon == item.size() ? "1" : trimmed(item.substr(colon + 1));
  const bool is_factor = stated.starts_with('x');
  const std::int64_t step =
      parse_amount(is_factor ? Quantity::count : range->quantity, stated.substr(is_factor ? 1 : 0))
          .value_or(0);
  if (is_factor && (step < 2 || range->first == 0))
    return std::unexpected("needs a whole factor of at least 2, and a start above 0");
  if (step == 0) return std::unexpected("needs a step above 0, of the same kind as its ends");
  for (std::int64_t value = range->first; values.size() <= kMostSweepRows;) {
    values.push_back(range->word + exact_text(range->quantity, value));
    if (is_factor ? value > range->last / step : step > range->last - value) break;
    value = is_factor ? value * step : value + step;
  }
  return {};
}

}  // namespace

std::expected<SweepAxis, std::string> parse_axis(std::string_view text) {
  const std::size_t equals = text.find('=');
  if (equals == std::string_view::npos || equals == 0)
    return std::unexpected(in_quotes(text) +
                           " is not of the form PATH=VALUES, such as board.queue.lease=10s,30s");
  SweepAxis axis{std::string(text.substr(0, equals)), {}};
  for (const std::string_view item : axis_items(text.substr(equals + 1))) {
    if (item.empty()) return std::unexpected(in_quotes(text) + " has an empty value");
    const bool is_json = item.starts_with('"') || item.starts_with('[') || item.starts_with('{');
    if (is_json || item.find("..") == std::string_view::npos) {
      axis.values.emplace_back(item);
    } else if (const auto added = add_range(item, axis.values); !added) {
      return std::unexpected("the range " + in_quotes(item) + " " + added.error());
    }
    if (axis.values.size() > kMostSweepRows)
      return std::unexpected(in_quotes(axis.path) + " has more than 10,000 values");
  }
  return axis;
}

}  // namespace ackboard
