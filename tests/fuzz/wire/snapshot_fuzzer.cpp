// Reads two snapshots of a table and compares them. The byte 0xFE separates the snapshots, and 0xFF their
// rows. The first byte chooses a type of Redis key, or an SQL table with or without a primary key.
#include <array>

#include "tests/fuzz/wire/wire_harness.hpp"
#include "try/services/proxy/redis_tables.hpp"
#include "try/services/proxy/resp.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array kRedisTypes{"string", "hash", "set", "list", "zset", "stream"};

// A row is a key, a space, and then a Redis reply or the value of a column.
Snapshot snapshot_of(std::string_view bytes, std::size_t form) {
  static const auto file = std::make_shared<RowFile>();
  TableWriter table(file);
  if (form == kRedisTypes.size()) table.info().key = {"id"};
  while (!bytes.empty()) {
    std::string_view value = take_until(bytes, '\xFF');
    const std::string key(take_until(value, ' '));
    if (form >= kRedisTypes.size()) {
      std::string row;
      pack_column(row, "id", key);
      pack_column(row, "data", value);
      table.add(row);
    } else if (const std::size_t size = resp_size(value); size != 0) {
      redis_key_form(key);
      RedisKeyRows rows(table, kRedisTypes.at(form), key, false);
      for (const std::string_view element : resp_elements(value.substr(0, size))) rows.add(element);
      rows.finish();
    }
  }
  Snapshot snapshot;
  snapshot.add({"store", "table"}, table);
  return snapshot;
}

}  // namespace

void fuzz_wire(std::string_view bytes) {
  if (bytes.empty()) return;
  const std::size_t form = static_cast<unsigned char>(bytes.front()) % (kRedisTypes.size() + 2);
  bytes.remove_prefix(1);
  const Snapshot before = snapshot_of(take_until(bytes, '\xFE'), form), after = snapshot_of(bytes, form);
  const bool is_same =
      rows_only_in(*before.tables.begin()->second, {}) == rows_only_in(*after.tables.begin()->second, {});
  require_property(changes_between(before, after, {123'456'789}).empty() == is_same,
                   "there are changes exactly if the rows differ");
}

}  // namespace ackboard::trial
