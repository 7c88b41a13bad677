// Presents Redis keys as tables. Keys that differ only in their IDs share one, such as "order:*". This does
// no I/O.
#pragma once

#include "try/live/snapshot.hpp"

namespace ackboard::trial {

// "lock:*" for "lock:try-123456789".
std::string redis_key_form(std::string_view key);
// The command that reads a key of this type. It is empty for a type of a module, and for a key that is gone.
std::vector<std::string> redis_read_command(const std::string& type, const std::string& key);
// Adds the rows for the complete reply to that command.
void add_redis_rows(Table& table, const std::string& type, const std::string& key, std::string_view reply);

}  // namespace ackboard::trial
