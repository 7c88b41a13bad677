// Counts the facts of one place, after each value has been reduced to the part that can be compared.
#pragma once

#include "try/core/compare/column_times.hpp"
#include "try/core/compare/word_pattern.hpp"

namespace ackboard::trial {

// What is compared in a column, from the strictest measure to the weakest.
enum class Measure : std::uint8_t {
  change,    // of a number
  exact,     // the new value; a timestamp counts by its distance from the present
  timed,     // the same, and so does a number that can be a Unix time
  elements,  // that a list gains
  words,     // those that every payment has
  presence,
  none,
};

struct ColumnMeasure {
  Measure measure = Measure::exact;
  WordPatterns words{};
  std::vector<double> days{};  // the usual distances of its times from the present
  double short_period = 0;     // the same for a time that is only minutes or hours ahead
};

struct PlaceMeasures {
  std::map<std::string, ColumnMeasure> of_added, of_changed;
  ColumnTimes times;
  std::string row_key;   // a key column by which every payment changes the same rows
  std::string only_row;  // its value, if that is one row

  // The column's name in `of_changed`, such as "value[name=revenue]".
  [[nodiscard]] std::string name_in(const Fact& fact, const std::string& column) const {
    const auto key = fact.keys.find(row_key);
    return key == fact.keys.end() || key->second == only_row
               ? column
               : column + "[" + row_key + "=" + key->second + "]";
  }
};

using Counts = std::map<std::string, double>;

struct ColumnTally {
  double gain = 0, loss = 0;  // both are positive, so that a transfer does not cancel out
  double days = 0;            // by which times moved
  double second = 0;          // the size of a second, if the number can be a time that moved
  Counts values;              // how many rows got each value, or each element
};

struct PlaceTally {
  std::map<Values, double> added;
  double deleted = 0;
  std::map<std::string, ColumnTally> changed;

  [[nodiscard]] double rows() const;
  void add(const PlaceTally& other, double factor);
};

// A shorter period cannot be told from the shift of the clock on the next day.
inline constexpr double kShortestPeriod = 7;

void add_to_tally(ColumnTally& tally, const FactColumn& column, const ColumnMeasure& how, bool is_next_day);
PlaceTally tally_of(const std::vector<Fact>& facts, const PlaceMeasures& measures, bool is_next_day);
// Whether a reduced value is a text that can tell one kind of row from another.
bool is_label(const std::string& value);

}  // namespace ackboard::trial
