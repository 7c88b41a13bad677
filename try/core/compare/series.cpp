#include "try/core/compare/series.hpp"

#include <cmath>

#include "try/core/compare/runs.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

struct SeriesValue {
  const RowChange& row;
  const std::string &column, &text;
  double step;
};

std::vector<SeriesValue> series_values(const History& history, const Run& run) {
  std::vector<SeriesValue> values;
  if (run.reference != 0 || !history.baseline.standard) return values;
  const Habits& habits = history.baseline.standard->own;
  for (const RowChange& row : run.stores.rows) {
    const auto job = std::ranges::find(run.jobs, row.owner, &Job::id);
    if (job == run.jobs.end() || !run.owes(*job) || !habits.contains(row.place)) continue;
    for (const auto& [column, step] : habits.at(row.place).distinct) {
      const auto value = row.after.find(column);
      if (value != row.after.end() && !value->second.empty() && std::ranges::count(row.before, *value) == 0)
        values.push_back({row, column, value->second, step});
    }
  }
  return values;
}

bool has_amount_of(const PlaceTally& step, double size) {
  const auto is_it = [size](const auto& cell) {
    return is_same_number(std::abs(amount_in(cell.second).value_or(0)), size);
  };
  return std::ranges::any_of(step.added,
                             [&](const auto& row) { return std::ranges::any_of(row.first, is_it); }) ||
         std::ranges::any_of(step.changed, [size](const auto& each) {
           return is_same_number(std::max(each.second.gain, each.second.loss), size);
         });
}

// A rollback rightly leaves a gap in a sequence, whose step need not be 1. A balance moves by an amount that
// the payment also writes or sends.
bool is_running_balance(const History& history, const SeriesValue& value) {
  const double size = std::abs(value.step);
  if (size == 0 || size == 1 || info_at(history, value.row.place).unique.contains(value.column)) return false;
  const auto has_it = [size](const auto& habit) { return has_amount_of(habit.second.step, size); };
  const Standard& standard = *history.baseline.standard;
  return std::ranges::any_of(standard.own, has_it) || std::ranges::any_of(standard.shared, has_it);
}

// The balance may also continue that of a shared row, or begin again, as on a new day.
bool has_balance(const History& history, const Run& run, const SeriesValue& series, double balance) {
  const auto is_it = [balance](const auto& cell) {
    const std::optional<double> number = amount_in(cell.second);
    return number && is_same_number(*number, balance);
  };
  const auto ends_with_it = [&](const RowChange& row) {
    return row.place == series.row.place && row.after.contains(series.column) &&
           is_it(*row.after.find(series.column));
  };
  const auto starts_with_it = [&](const RowChange& row) {
    return row.owner == 0 && std::ranges::any_of(row.before, is_it);
  };
  // Each shard has its own stores, and its runs begin with some that have no faults.
  for (std::size_t index = run.index + 1; index-- > 0;) {
    const Run& earlier = history.runs[index];
    if (std::ranges::any_of(earlier.stores.rows, ends_with_it)) return true;
    if (earlier.faults.empty() && earlier.is_serial() && !earlier.is_control &&
        earlier.idle_time == Millis(0) && earlier.omitted_fields.empty() && index != run.index)
      break;
  }
  return std::ranges::any_of(run.stores.rows, starts_with_it) ||
         (is_same_number(balance + series.step, series.step) && present_of(history, run).may_have_midnight());
}

}  // namespace

Deviations shared_values(const History& history, const Run& run) {
  Deviations found;
  std::map<std::tuple<StorePlace, std::string, std::string>, JobId> owners;
  for (const auto& [row, column, text, step] : series_values(history, run)) {
    const JobId first = owners.try_emplace({row.place, column, text}, row.owner).first->second;
    if (first != row.owner)
      found
          .emplace_back(Deviation{Allowance::different, row.place, column,
                                  Contrast::because("the same for two payments")})
          .owners = {first, row.owner};
  }
  return found;
}

Deviations broken_balances(const History& history, const Run& run) {
  Deviations found;
  // A row that came during a later run continues the balance of that run.
  const auto is_late = [](const Job& job) { return !job.missed.empty() || !job.delay.empty(); };
  if (!run.is_serial() || run.index < history.fault_free_runs || std::ranges::any_of(run.jobs, is_late))
    return found;
  for (const SeriesValue& value : series_values(history, run)) {
    const std::optional<double> balance = amount_in(value.text);
    if (!balance || !is_running_balance(history, value) ||
        has_balance(history, run, value, *balance - value.step))
      continue;
    found
        .emplace_back(
            Deviation{Allowance::different, value.row.place, value.column,
                      Contrast::because("not " + number_text(std::abs(value.step)) +
                                        (value.step > 0 ? " above" : " below") + " the one before")})
        .owners = {value.row.owner};
  }
  return found;
}

}  // namespace ackboard::trial
