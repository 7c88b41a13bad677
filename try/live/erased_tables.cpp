#include "try/live/erased_tables.hpp"

#include "io/text/quoted_text.hpp"
#include "try/core/guess/expected_state.hpp"

namespace ackboard::trial {
namespace {

bool has_id_of(const RowValues& row, const Job& job) {
  return std::ranges::any_of(row, [&](const auto& cell) {
    return find_id(cell.second, [&](JobId id) { return id == job.id; }).has_value();
  });
}

// The tables that have lost a row of each of the run's payments. A new row may have taken its serial number.
std::set<StorePlace> tables_without_rows_of(const Run& run, const Snapshot& before, const Snapshot& after) {
  std::map<StorePlace, std::map<JobId, int>> growth;
  for (const RowChange& row : changes_between(before, after, {})) {
    for (const Job& job : run.jobs)
      growth[row.place][job.id] += (has_id_of(row.after, job) ? 1 : 0) - (has_id_of(row.before, job) ? 1 : 0);
  }
  std::set<StorePlace> tables;
  for (const auto& [place, by_payment] : growth) {
    if (std::ranges::all_of(by_payment, [](const auto& each) { return each.second < 0; }) &&
        !before.tables.at(place)->info.is_key_value)  // keys expire
      tables.insert(place);
  }
  return tables;
}

// A store in which other rows of the first run remain was only cleaned up.
std::vector<std::string> tables_erased_at_restart(const CompareRule& rule, const History& history,
                                                  const std::set<StorePlace>& emptied) {
  const Run& first = history.fault_free();
  const Job& job = first.jobs.front();
  const ChangeSum usual = sum_of_changes(first, {job.id});
  std::set<std::string> lasting_stores;
  for (const RowChange& row : first.stores.rows) {
    if (!emptied.contains(row.place) && has_id_of(row.after, job)) lasting_stores.insert(row.place.store);
  }
  std::vector<std::string> names;
  for (const StorePlace& place : emptied) {
    if (!lasting_stores.contains(place.store) && sum_at(usual, place).added > 0 &&
        role_in(history, rule, place, sum_at(usual, place)) == PlaceRole::business)
      names.push_back(place.name);
  }
  return names;
}

std::vector<std::string> tables_erased_before_delivery(const History& history,
                                                       const std::set<StorePlace>& emptied) {
  const auto later = history.stores.after.find(kFirstDelivery);
  std::vector<std::string> names;
  for (const StorePlace& place : emptied) {
    if (later != history.stores.after.end() && !later->second.columns.contains(place))
      names.push_back(place.name);
  }
  return names;
}

}  // namespace

std::string erased_tables_error(const TrialOptions& options, const History& history, const Snapshot& before,
                                const Snapshot& after) {
  std::set<StorePlace> emptied = tables_without_rows_of(history.fault_free(), before, after);
  const CompareRule rule(options.setting("compare"));
  std::erase_if(emptied, [&](const StorePlace& each) { return !rule.says(each.name).value_or(true); });
  const bool is_first = history.runs.size() == 1;
  const std::vector<std::string> names = is_first ? tables_erased_before_delivery(history, emptied)
                                                  : tables_erased_at_restart(rule, history, emptied);
  if (names.empty()) return "";
  return (is_first ? "the start of your consumer erased the rows of --setup in "
                   : "a restart of your consumer erased the finished payments in ") +
         listed(names) +
         ". Make it keep its tables; in Hibernate, replace create-drop or drop-and-create with update. If "
         "those rows are "
         "temporary, add --compare \"not " +
         names.front() + "\".";
}

}  // namespace ackboard::trial
