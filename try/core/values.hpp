// Reads numbers and times from the text of a stored value.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace ackboard::trial {

inline constexpr double kHourSeconds = 3'600, kDaySeconds = 24 * kHourSeconds;
inline constexpr std::string_view kDateShape = "0000-00-00";

// Whether the text starts with the shape, in which 0 stands for a digit and ? for any character.
bool has_shape(std::string_view text, std::string_view shape);
// The value of a text that is one number. An empty text, such as the sum of no rows, is 0.
std::optional<double> number_in(std::string_view text);
std::string number_text(double number);

// Like number_in(), for plain decimals and money only.
std::optional<double> amount_in(std::string text);

// The Unix time of an ISO date or timestamp, or of a number of seconds, milliseconds, microseconds or
// nanoseconds that lies within some years of `now_s`.
std::optional<double> time_in(const std::string& value, std::int64_t now_s);
// Whether the text is an ISO timestamp without a time zone.
bool lacks_zone(const std::string& value);
bool is_same_number(double one, double other);

// Whether two shifts of a time differ by no more than the lengths of that many months can.
bool is_same_shift(double days, double expected_days, double payments);

std::string times_text(std::uint32_t count);  // "twice"

}  // namespace ackboard::trial
