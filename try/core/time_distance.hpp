// A contract stores a time by its distance in days: "{now}+30d" from the present, or "{old}+30d" from the
// column's old value.
#pragma once

#include <optional>
#include <string>

namespace ackboard::trial {

struct TimeDistance {
  bool is_from_old_value = false;
  double days = 0;

  [[nodiscard]] std::string value() const;   // as a contract has it
  [[nodiscard]] std::string phrase() const;  // "30 days ahead", "30 days later"
};

// Returns nothing for any other value of a contract.
std::optional<TimeDistance> time_distance_in(const std::string& value);
// Whether the value is meant as a distance, even if it has another form, such as "{now} + 2h".
bool resembles_time_distance(const std::string& value);

}  // namespace ackboard::trial
