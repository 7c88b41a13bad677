#include "try/live/older_rows.hpp"

#include "try/live/private_texts.hpp"

namespace ackboard::trial {
namespace {

// Redis is read in the database of its URL, and in another one only after the consumer has selected that.
// Without --disposable, the consumer can use only an empty one.
bool is_in_new_database(const TrialOptions& options, const Snapshot& snapshot, const StorePlace& place) {
  const auto database = snapshot.databases.find(place);
  return database != snapshot.databases.end() && database->second != "0" && options.has_disposable_stores() &&
         !options.before->redis_databases.contains({place.store, database->second});
}

bool is_on_temporary_server(const TrialOptions& options, const StorePlace& place) {
  const bool is_database = place.store == "PostgreSQL" || place.store == "MySQL";
  return options.started_servers.contains(is_database ? "--database" : place.store);
}

}  // namespace

void note_older_rows(const TrialOptions& options, const Snapshot& snapshot, const std::set<JobId>& known) {
  BeforeTrial& before = *options.before;
  const auto search = [&](const StorePlace& place, const Table& table) {
    if ((before.loads_dump || !is_on_temporary_server(options, place)) && before.read.insert(place).second)
      add_private_texts(place, table, known, before.texts);
  };
  for (const auto& [place, table] : snapshot.initial) search(place, *table);
  for (const auto& [place, table] : snapshot.tables) {
    if (!before.has_snapshot || before.unread.contains(place) || before.unread.contains({place.store, ""}) ||
        is_in_new_database(options, snapshot, place))
      search(place, *table);
  }
  for (const auto& [place, number] : snapshot.databases) before.redis_databases.insert({place.store, number});
  std::erase_if(before.unread, [&](const StorePlace& each) { return !snapshot.lacks(each); });
  if (std::exchange(before.has_snapshot, true)) return;
  for (const auto& each : snapshot.unread) before.unread.insert(each.first);
}

void allow_names_of(const RowChange& row, const PlaceInfo& info, OlderTexts& texts) {
  if (info.is_key_value || texts.is_empty()) return;
  texts.allow(row.place.name);
  for (const auto& [column, value] : row.after) texts.allow(column.substr(0, column.find('.')));
}

}  // namespace ackboard::trial
