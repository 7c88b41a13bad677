// Presents Redis keys as tables. Keys that differ only in their IDs share one, such as "order:*".
#pragma once

#include "try/live/snapshot.hpp"

namespace ackboard::trial {

// "lock:*" for "lock:try-123456789".
std::string redis_key_form(std::string_view key);
// The command that reads a key of this type. It is empty for a type of a module, and for a key that is gone.
std::vector<std::string> redis_read_command(const std::string& type, const std::string& key);

// Turns the reply to that command into rows. It takes one element at a time, because a key can be large.
class RedisKeyRows {
 public:
  RedisKeyRows(TableWriter& table, std::string type, std::string key, bool expires);

  // Returns the name of a hash's field when its value arrives. Throws LimitExceeded if one row gets too
  // large.
  std::optional<std::string> add(std::string_view element);
  void finish();
  // Adds an entry of a stream with this value in kStreamStateColumn.
  void add_entry(std::string_view entry, const std::string& state);

 private:
  void add_row(const std::vector<std::string>& names_and_values);

  TableWriter& table_;
  std::string type_, key_;
  bool expires_;
  std::optional<std::string> field_;  // its value comes next
  Values record_;
  std::size_t record_bytes_ = 0;
};

}  // namespace ackboard::trial
