#include "try/core/compare/undone_changes.hpp"

#include <algorithm>

#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

// By column, the sum of the job's new rows. A column that has only zeros is left out.
std::map<std::string, double> sums_of_new_rows(const History& history, const Job& job,
                                               const StorePlace& place) {
  std::map<std::string, double> sums;
  for (const RowChange& row : history.runs[job.run].stores.rows) {
    if (row.place != place || row.owner != job.id || !row.before.empty()) continue;
    for (const auto& [column, value] : row.after) {
      if (const double amount = amount_in(value).value_or(0); amount != 0) sums[column] += amount;
    }
  }
  return sums;
}

}  // namespace

std::optional<UndoneChange> undone_change(const History& history, const Job& job, const StorePlace& place) {
  const std::map<std::string, double> actual = sums_of_new_rows(history, job, place);
  for (const auto& [column, usual] : sums_of_new_rows(history, history.fault_free().jobs.back(), place)) {
    if (!is_same_number(usual, 0) && actual.contains(column) && is_same_number(actual.at(column), 0))
      return UndoneChange{column, usual};
  }
  return std::nullopt;
}

void restate_undone_changes(const History& history, const Run& run, Differences& differences) {
  using Kind = Difference::Kind;
  // A table can have many differences.
  std::map<std::pair<JobId, StorePlace>, std::optional<UndoneChange>> found;
  for (Difference& each : differences) {
    const auto job =
        std::ranges::find_if(run.jobs, [&](const Job& one) { return each.owners == Owners{one.id}; });
    if ((each.kind != Kind::repeated && each.kind != Kind::extra) || job == run.jobs.end() || !run.owes(*job))
      continue;
    const auto [known, is_new] = found.try_emplace({job->id, each.place});
    if (is_new) known->second = undone_change(history, *job, each.place);
    if (const std::optional<UndoneChange>& undone = known->second)
      each = {Kind::different, each.place, undone->column, "by 0 instead of " + number_text(undone->usual), 1,
              each.owners};
  }
}

}  // namespace ackboard::trial
