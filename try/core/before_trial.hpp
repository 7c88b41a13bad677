// What the user's stores held before a command's first trial. Every later trial of that command shares this,
// because it would otherwise take the first one's keys, messages and rows for the user's.
#pragma once

#include <expected>
#include <map>
#include <set>
#include <string>

#include "try/core/facts.hpp"
#include "try/core/older_texts.hpp"

namespace ackboard::trial {

struct BeforeTrial {
  // The result for each Redis or queue that has been checked. It is an error if the store was not empty.
  std::map<std::string, std::expected<void, std::string>> refusals;

  OlderTexts texts;
  bool has_given_texts = false, has_snapshot = false;
  bool loads_dump = false;               // so a temporary server has older rows too
  std::set<StorePlace> read, unread;     // by the search for texts; the name is empty for a whole store
  std::set<StorePlace> redis_databases;  // those that the search has met, each with its number as the name
};

}  // namespace ackboard::trial
