// Sums up row changes in a form that depends neither on their order nor on payment IDs or the time of day.
#pragma once

#include <functional>
#include <optional>

#include "try/core/history.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {

struct ColumnSum {
  double filled = 0;          // rows in which it was null before
  double gain = 0, loss = 0;  // of numbers; both are positive, so a transfer does not cancel out
  double days = 0;            // by which times moved, apart from those that were set to the present
  std::map<std::string, double> values;  // how many rows got each new value
  bool has_text = false, has_time = false, has_id = false;

  [[nodiscard]] bool is_number() const { return !has_text && !has_time && !has_id; }
  [[nodiscard]] double net() const { return gain - loss; }
  [[nodiscard]] double times(const std::string& value) const {
    return values.contains(value) ? values.at(value) : 0;
  }
  // Whether the row lacks the one value that these changes leave in its column.
  [[nodiscard]] bool is_missing_in(const RowValues& row, const std::string& column) const {
    if (!row.contains(column)) return times("null") == 0;
    return !has_time && !has_id && values.size() == 1 && times(row.at(column)) == 0;
  }
};

struct PlaceSum {
  double added = 0, removed = 0;
  bool has_prepared_row = false;  // one that named the payment before the run
  std::map<std::string, ColumnSum> columns;

  // An unchanged column has an empty sum.
  [[nodiscard]] const ColumnSum& column(const std::string& name) const;
  void add(const PlaceSum& other, double factor);
};

using ChangeSum = std::map<StorePlace, PlaceSum>;

// The run's changes in the rows of these owners.
ChangeSum sum_of_changes(const Run& run, const Owners& owners);
const PlaceSum& sum_at(const ChangeSum& sum, const StorePlace& place);

}  // namespace ackboard::trial
