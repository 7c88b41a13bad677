// What the user's stores held before a command's first trial. Every later trial of that command shares this,
// because it would otherwise take the first one's keys, messages and rows for the user's.
#pragma once

#include <map>
#include <set>
#include <string>

#include "try/core/facts.hpp"
#include "try/core/older_texts.hpp"

namespace ackboard::trial {

struct BeforeTrial {
  // For each Redis or queue that has been checked, the error that refuses it. That is empty if the store held
  // nothing.
  std::map<std::string, std::string> refusals;

  OlderTexts texts;
  bool has_given_texts = false, has_snapshot = false;
  bool loads_dump = false;               // so a temporary server has older rows too
  std::set<StorePlace> read, unread;     // by the search for texts; the name is empty for a whole store
  std::set<StorePlace> redis_databases;  // those that the search has met, each with its number as the name
};

}  // namespace ackboard::trial
