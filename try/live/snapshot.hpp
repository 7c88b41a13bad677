// The contents of the stores at one time, and the difference between two such snapshots.
#pragma once

#include "try/live/table.hpp"

namespace ackboard::trial {

// Snapshots share a table for as long as it does not change.
using Tables = std::map<StorePlace, std::shared_ptr<const Table>>;

struct Snapshot {
  Tables tables;
  Tables initial;  // for a store that was discovered during a run: its contents before the first write
  std::map<StorePlace, std::string> unread;     // with the reason; the name is empty for a whole store
  std::map<StorePlace, std::string> databases;  // of Redis
  Tables backlogs;  // for each Redis stream with a consumer group, the entries that are not acknowledged

  void add(const StorePlace& place, TableWriter& writer);
  [[nodiscard]] bool lacks(const StorePlace& place) const {
    return unread.contains(place) || unread.contains({place.store, ""});
  }
};

enum class IdSearch : std::uint8_t { in_text, also_encoded };

// The rows that differ, in the places that both snapshots could read. A row's owner is one of `known`.
// A place with too many of them is left out, and added to `skipped`.
std::vector<RowChange> changes_between(const Snapshot& before, const Snapshot& after,
                                       const std::set<JobId>& known, std::set<StorePlace>* skipped = nullptr,
                                       IdSearch search = IdSearch::in_text);

}  // namespace ackboard::trial
