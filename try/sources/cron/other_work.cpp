#include "try/sources/cron/other_work.hpp"

namespace ackboard::trial {

bool StoreDifference::only_rewrites(const std::vector<RowChange>& earlier) const {
  return overflowed.empty() &&
         std::ranges::all_of(rows, [&](const RowChange& row) { return changes_again(row, earlier); });
}

bool changes_again(const RowChange& row, const std::vector<RowChange>& earlier) {
  return !row.before.empty() && std::ranges::any_of(earlier, [&](const RowChange& each) {
    return each.place == row.place && each.after == row.before;
  });
}

void OtherWork::learn(const StoreDifference& changes) {
  for (const RowChange& row : changes.rows) {
    if (row.owner != 0) places_.insert(row.place);
  }
}

bool OtherWork::shows_in(const StoreDifference& changes) const {
  return !changes.overflowed.empty() || std::ranges::any_of(changes.rows, [this](const RowChange& row) {
    return row.owner == 0 && places_.contains(row.place);
  });
}

// A place whose shared rows change with each payment stays compared. Each other payment may add to them.
void OtherWork::excuse(const StoreDifference& changes, Recorder& recorder, Run& run) const {
  History& history = recorder.history;
  std::set<StorePlace> unshared = places_;
  for (const RowChange& row : history.runs.at(history.fault_free_runs - 1).stores.rows) {
    if (row.owner == 0) unshared.erase(row.place);
  }
  std::map<StorePlace, std::uint32_t> counts;
  std::uint32_t payments = 0;
  for (const RowChange& row : changes.rows) {
    if (row.owner == 0 ? !unshared.contains(row.place) : !recorder.is_closed(row.owner)) continue;
    if (row.owner == 0) history.stores.periodic.insert(row.place);
    payments = std::max(payments, ++counts[row.place]);
  }
  run.stores.late_payments += payments;
}

}  // namespace ackboard::trial
