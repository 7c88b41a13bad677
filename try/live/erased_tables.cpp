#include "try/live/erased_tables.hpp"

#include <expected>
#include <format>

#include "io/text/quoted_text.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/guess/first_effects.hpp"
#include "try/core/guess/place_role.hpp"

namespace ackboard::trial {
namespace {

bool has_id_of(const RowValues& row, const Job& job) {
  return std::ranges::any_of(row, [&](const auto& cell) {
    return find_id(cell.second, [&](JobId id) { return id == job.id; }).has_value();
  });
}

enum class RowCount : std::int8_t { fell = -1, rose = 1 };

// The places where the number of rows moved this way for each payment of the run. A new row may have taken
// the serial number of an erased one, and then looks like an update.
std::set<StorePlace> places_where(RowCount way, const Run& run, const std::vector<RowChange>& changes) {
  std::map<StorePlace, std::map<JobId, int>> growth;
  for (const RowChange& row : changes) {
    for (const Job& job : run.jobs)
      growth[row.place][job.id] += (has_id_of(row.after, job) ? 1 : 0) - (has_id_of(row.before, job) ? 1 : 0);
  }
  std::set<StorePlace> places;
  for (const auto& [place, by_payment] : growth) {
    if (std::ranges::all_of(by_payment,
                            [way](const auto& each) { return each.second * static_cast<int>(way) > 0; }))
      places.insert(place);
  }
  return places;
}

// A table without a row for each new payment is overwritten or drained.
std::set<StorePlace> erased_at_restart(const History& history, const CompareRule& rule,
                                       const std::vector<RowChange>& changes) {
  const Run& first = history.fault_free();
  std::set<StorePlace> emptied = places_where(RowCount::fell, first, changes);
  const std::set<StorePlace> refilled = places_where(RowCount::rose, history.runs.back(), changes);
  const std::set<StorePlace> usual = changed_places(history, {first.jobs.front().id});
  std::erase_if(emptied, [&](const StorePlace& each) {
    return !refilled.contains(each) || !usual.contains(each) ||
           role_in(history, rule, each) == PlaceRole::outbox;
  });
  return emptied;
}

// Such a store may only have been cleaned up or archived.
bool knows_first_payment(const History& history, const std::string& store,
                         const std::vector<RowChange>& changes) {
  const Run& first = history.fault_free();
  const std::set<StorePlace> emptied = places_where(RowCount::fell, first, changes);
  const auto has_it = [&](const RowChange& row) {
    return row.place.store == store && !emptied.contains(row.place) &&
           has_id_of(row.after, first.jobs.front());
  };
  return std::ranges::any_of(first.stores.rows, has_it) || std::ranges::any_of(changes, has_it);
}

std::set<StorePlace> erased_before_delivery(const History& history, const std::vector<RowChange>& changes) {
  const auto later = history.stores.after.find(kFirstDelivery);
  if (later == history.stores.after.end()) return {};
  std::set<StorePlace> emptied = places_where(RowCount::fell, history.fault_free(), changes);
  std::erase_if(emptied, [&](const StorePlace& each) { return later->second.columns.contains(each); });
  return emptied;
}

}  // namespace

std::expected<void, std::string> check_erased_tables(const TrialOptions& options, History& history,
                                                     const Snapshot& before, const Snapshot& after) {
  const std::vector<RowChange> changes = changes_between(before, after, {});
  const CompareRule rule(options.setting("compare"));
  const bool is_first = history.runs.size() == 1;
  std::vector<std::string> names;
  for (const StorePlace& place :
       is_first ? erased_before_delivery(history, changes) : erased_at_restart(history, rule, changes)) {
    constexpr std::int64_t kShortLifetimeSeconds = 3'600;
    const PlaceInfo& info = info_at(history, place);
    if (!rule.says(place.name).value_or(true) ||
        (info.is_key_value &&
         (is_first || (info.lifetime_s > 0 && info.lifetime_s <= kShortLifetimeSeconds))))
      continue;
    if (info.is_key_value || (!is_first && knows_first_payment(history, place.store, changes))) {
      history.traits.assumptions["erased:" + place.name] = {
          "your consumer rightly erases the finished payments in " + place.name,
          "If it empties that place when it starts, a crash erases the first copy of a duplicate."};
    } else {
      names.push_back(place.name);
    }
  }
  if (names.empty()) return {};
  return std::unexpected(
      std::format("{}{}. Make it keep its tables; in Hibernate, replace create-drop or drop-and-create with "
                  "update. If those rows are temporary, add --compare \"not {}\".",
                  is_first ? "the start of your consumer erased the rows of --setup in "
                           : "a restart of your consumer erased the finished payments in ",
                  listed(names), names.front()));
}

}  // namespace ackboard::trial
