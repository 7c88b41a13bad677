#include "try/core/compare/contrast.hpp"

#include <cmath>

#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

std::string instead_of(double actual, double usual) {
  return number_text(actual) + " instead of " + number_text(usual);
}

std::string counts_text(const Counts& counts) {
  std::string text;
  for (const auto& [value, count] : counts) {
    text += text.empty() ? "" : ", ";
    text += value == kAnyValue ? "a value" : value == "null" || amount_in(value) ? value : '"' + value + '"';
    if (count > 1) text += " " + times_text(static_cast<std::uint32_t>(std::lround(count)));
  }
  return text.empty() ? "no change" : text;
}

}  // namespace

std::pair<double, double> Contrast::amounts() const {
  if (unit == Unit::change && actual_loss == 0 && usual_loss == 0) return {actual, usual};
  const auto only_amount = [](const Counts& counts) {
    return counts.size() == 1 && counts.begin()->second == 1 ? amount_in(counts.begin()->first)
                                                             : std::nullopt;
  };
  const std::optional<double> one = only_amount(actual_values), other = only_amount(usual_values);
  return one && other ? std::pair(*one, *other) : std::pair(0.0, 0.0);
}

std::string Contrast::text() const {
  const auto rounded = [](double number) { return number_text(std::round(number * 100) / 100); };
  switch (unit) {
    case Unit::new_rows:
      return "new rows: " + instead_of(actual, usual);
    case Unit::deleted_rows:
      return "deleted rows: " + instead_of(actual, usual);
    case Unit::change:
      if (actual_loss == 0 && usual_loss == 0) return "by " + instead_of(actual, usual);
      return "up by " + instead_of(actual, usual) + ", down by " + instead_of(actual_loss, usual_loss);
    case Unit::total:
      return "a total of " + instead_of(actual, usual);
    case Unit::days:
      return "by " + rounded(actual) + " days instead of " + rounded(usual);
    case Unit::values:
      return counts_text(actual_values) + " instead of " + counts_text(usual_values);
    case Unit::none:
      break;
  }
  return reason;
}

}  // namespace ackboard::trial
