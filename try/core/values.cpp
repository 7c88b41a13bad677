#include "try/core/values.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdlib>
#include <sstream>

namespace ackboard::trial {
namespace {

// The offset at the end of a timestamp, such as "+02" or "-03:30". Without one, the time counts as UTC.
double zone_hours(const std::string& timestamp) {
  const std::size_t sign = timestamp.find_first_of("+-", std::string_view("0000-00-00 00:00").size());
  const std::string offset = sign == timestamp.npos ? "" : timestamp.substr(sign + 1);
  if (!has_shape(offset, "00") || offset.size() > std::string_view("00:00").size()) return 0;
  const double minutes = has_shape(offset, "00:00") ? std::stoi(offset.substr(3)) : 0;
  return (timestamp[sign] == '-' ? -1 : 1) * (std::stoi(offset.substr(0, 2)) + minutes / 60);
}

}  // namespace

bool has_shape(std::string_view text, std::string_view shape) {
  return std::ranges::equal(text.substr(0, shape.size()), shape, [](char each, char wanted) {
    return wanted == '0' ? each >= '0' && each <= '9' : wanted == '?' || each == wanted;
  });
}

std::optional<double> number_in(std::string_view text) {
  const std::string plain(text.substr(0, text.find_last_not_of(" \t\r\n") + 1));
  char* end = nullptr;
  const double number = std::strtod(plain.c_str(), &end);
  return *end == '\0' && std::isfinite(number) ? std::optional(number) : std::nullopt;
}

std::string number_text(double number) {
  std::ostringstream text;
  text.precision(12);
  text << number;
  return text.str();
}

// PostgreSQL writes its type money as "$1,234.50".
std::optional<double> amount_in(std::string text) {
  if (text.starts_with('$') || text.starts_with("-$"))
    std::erase_if(text, [](char each) { return each == '$' || each == ','; });
  return text.empty() || text.find_first_not_of("0123456789.-") != text.npos ? std::nullopt : number_in(text);
}

std::optional<double> time_in(const std::string& value, std::int64_t now_s) {
  constexpr double kSomeYears = 12 * 365 * kDaySeconds;
  if (has_shape(value, kDateShape)) {
    const auto part = [&](std::size_t at, std::size_t size) { return std::stoi(value.substr(at, size)); };
    const std::chrono::sys_days day = std::chrono::year(part(0, 4)) / part(5, 2) / part(8, 2);
    const double hours = has_shape(value, "0000-00-00?00:00") ? part(11, 2) + part(14, 2) / 60.0 : 12;
    const int seconds = has_shape(value, "0000-00-00?00:00:00") ? part(17, 2) : 0;
    return static_cast<double>(day.time_since_epoch().count()) * kDaySeconds +
           std::round((hours - zone_hours(value)) * kHourSeconds) + seconds;
  }
  const double number = amount_in(value).value_or(0);
  for (const double unit : {1.0, 1e3, 1e6, 1e9}) {
    if (std::abs(number / unit - static_cast<double>(now_s)) < kSomeYears) return number / unit;
  }
  return std::nullopt;
}

bool lacks_zone(const std::string& value) {
  constexpr std::string_view kShape = "0000-00-00?00:00";
  return has_shape(value, kShape) && value.find_first_not_of("0123456789:.", kShape.size()) == value.npos;
}

bool is_same_number(double one, double other) {
  constexpr double kRoundingError = 1e-4;
  return std::abs(one - other) <=
         std::min(0.004, kRoundingError * std::max({std::abs(one), std::abs(other), 1e-5}));
}

bool is_same_shift(double days, double expected_days, double payments) {
  constexpr double kMonthsDifferByDays = 3.5;
  return std::abs(days - expected_days) <=
         std::min(kMonthsDifferByDays * payments, std::abs(expected_days) / std::max(payments, 1.0) / 2);
}

std::string times_text(std::uint32_t count) {
  return count == 1 ? "once" : count == 2 ? "twice" : std::to_string(count) + " times";
}

}  // namespace ackboard::trial
