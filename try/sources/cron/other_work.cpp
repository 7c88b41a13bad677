#include "try/sources/cron/other_work.hpp"

namespace ackboard::trial {
namespace {

// Equal for the same change to the rows of two payments.
std::tuple<StorePlace, bool, std::set<std::string>> shape_of_change(const RowChange& row) {
  std::set<std::string> columns;
  for (const auto& cell : row.after) {
    if (!row.before.empty() && std::ranges::count(row.before, cell) == 0) columns.insert(cell.first);
  }
  return {row.place, row.before.empty(), columns};
}

}  // namespace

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
bool OtherWork::excuse(const StoreDifference& changes, Recorder& recorder, Run& run) const {
  History& history = recorder.history;
  std::set<StorePlace> unshared = places_;
  std::set<decltype(shape_of_change({}))> usual;
  bool has_shared_rows = false;
  for (const RowChange& row : history.runs.at(history.fault_free_runs - 1).stores.rows) {
    if (row.owner == 0) unshared.erase(row.place);
    if (row.owner != 0) usual.insert(shape_of_change(row));
    has_shared_rows = has_shared_rows || row.owner == 0;
  }
  std::map<StorePlace, std::uint32_t> counts;
  std::uint32_t payments = 0;
  for (const RowChange& row : changes.rows) {
    if (row.owner == 0 ? !unshared.contains(row.place) : !recorder.is_closed(row.owner)) continue;
    if (row.owner == 0) history.stores.periodic.insert(row.place);
    if (usual.contains(shape_of_change(row))) payments = std::max(payments, ++counts[row.place]);
  }
  run.stores.late_payments += payments;
  if (payments > 0 && has_shared_rows && !run.faults.empty())
    history.traits.gaps.emplace("an excess in shared rows, in the runs that also found older work due");
  return payments > 0;
}

}  // namespace ackboard::trial
