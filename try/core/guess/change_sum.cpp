#include "try/core/guess/change_sum.hpp"

#include <algorithm>
#include <cmath>

#include "try/core/compare/effects.hpp"
#include "try/core/compare/times.hpp"
#include "try/core/guess/names.hpp"

namespace ackboard::trial {
namespace {

std::string without_ids(std::string value, const Run& run) {
  const auto is_of_run = [&](JobId id) {
    return id != 0 &&
           std::ranges::any_of(run.jobs, [id](const Job& job) { return job.id == id || job.account == id; });
  };
  while (const std::optional<JobId> id = find_id(value, is_of_run))
    value = with_ids_named(std::move(value), *id);
  return value;
}

// A short period on the next day is left to the comparison of places, which knows the usual one.
bool is_present_in(const Run& run, const std::string& value) {
  const Present present = present_of(run);
  return is_present_time(value, {present.begin_s, present.end_s});
}

void add_value(ColumnSum& sum, const RowChange& row, const std::string& column, const Run& run) {
  const std::string& after = row.after.at(column);
  const std::string before = row.before.contains(column) ? row.before.at(column) : "";
  const std::string value = without_ids(after, run);
  const std::optional<double> time = time_in(after, run.stores.unix_time_s), number = amount_in(after);
  if (before.empty() && !after.empty()) ++sum.filled;
  ++sum.values[value];
  if (value != after) {
    sum.has_id = true;
  } else if (time && !(number && role_of_column(row.place, column) == ColumnRole::amount)) {
    sum.has_time = true;
    const std::int64_t now_s = run.stores.unix_time_s;
    if (!is_present_in(run, after))
      sum.days += (*time - time_in(before, now_s).value_or(static_cast<double>(now_s))) / kDaySeconds;
  } else if (number) {
    const double change = *number - amount_in(before).value_or(0);
    (change > 0 ? sum.gain : sum.loss) += std::abs(change);
  } else {
    sum.has_text = true;
  }
}

void add_row(PlaceSum& sum, const RowChange& row, const Run& run) {
  if (row.before.empty()) ++sum.added;
  if (row.after.empty()) ++sum.removed;
  sum.has_prepared_row = sum.has_prepared_row || (row.owner != 0 && !row.before.empty());
  for (const auto& [column, value] : row.after) {
    if (!row.before.contains(column) || row.before.at(column) != value)
      add_value(sum.columns[column], row, column, run);
  }
  for (const auto& [column, value] : row.before) {
    if (row.after.empty() || row.after.contains(column)) continue;
    ++sum.columns[column].values["null"];
    sum.columns[column].has_text = true;
  }
}

}  // namespace

const ColumnSum& PlaceSum::column(const std::string& name) const {
  static const ColumnSum unchanged;
  return columns.contains(name) ? columns.at(name) : unchanged;
}

void PlaceSum::add(const PlaceSum& other, double factor) {
  added += factor * other.added;
  removed += factor * other.removed;
  has_prepared_row = has_prepared_row || other.has_prepared_row;
  for (const auto& [name, from] : other.columns) {
    ColumnSum& to = columns[name];
    for (const auto number : {&ColumnSum::filled, &ColumnSum::gain, &ColumnSum::loss, &ColumnSum::days})
      to.*number += factor * from.*number;
    for (const auto flag : {&ColumnSum::has_text, &ColumnSum::has_time, &ColumnSum::has_id})
      to.*flag = to.*flag || from.*flag;
    for (const auto& [value, times] : from.values) to.values[value] += factor * times;
  }
}

ChangeSum sum_of_changes(const Run& run, const Owners& owners) {
  ChangeSum sum;
  for (const RowChange& row : run.stores.rows) {
    if (owners.contains(row.owner) && row.before != row.after) add_row(sum[row.place], row, run);
  }
  return sum;
}

const PlaceSum& sum_at(const ChangeSum& sum, const StorePlace& place) {
  static const PlaceSum unchanged;
  return sum.contains(place) ? sum.at(place) : unchanged;
}

}  // namespace ackboard::trial
