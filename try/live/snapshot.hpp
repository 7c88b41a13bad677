// The contents of the stores at one time, and the difference between two such snapshots. This does no I/O.
#pragma once

#include <memory>
#include <string_view>

#include "try/core/facts.hpp"

namespace ackboard::trial {

// A larger table, Redis database or SQLite file is not read.
inline constexpr std::size_t kMostSnapshotRows = 50'000, kMostSnapshotBytes = std::size_t{16} << 20U;
inline constexpr const char* kTooLarge = "it has more than 50,000 rows or 16 MB";

// Appends a column that is not null to a packed row. Only rows that change are unpacked.
void pack_column(std::string& row, std::string_view name, std::string_view value);

struct Table {
  PlaceInfo info;
  std::vector<std::string> rows;  // packed
};
// Snapshots share a table for as long as it does not change.
using Tables = std::map<StorePlace, std::shared_ptr<const Table>>;
std::shared_ptr<const Table> sorted_table(Table table);

struct Snapshot {
  Tables tables;
  Tables initial;  // for a store that was discovered during a run: its contents before the first write
  std::map<StorePlace, std::string> unread;  // with the reason; the name is empty for a whole store

  [[nodiscard]] bool lacks(const StorePlace& place) const {
    return unread.contains(place) || unread.contains({place.store, ""});
  }
};

// The rows that differ, in the places that both snapshots could read. A row's owner is one of `known`.
std::vector<RowChange> changes_between(const Snapshot& before, const Snapshot& after,
                                       const std::set<JobId>& known);

}  // namespace ackboard::trial
