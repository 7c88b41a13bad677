// The census of a level: how many boards hold, by what they cost and how many steps they have.
//
// All boards are tried once, by `ackboard levels census --write`, and the counts are built in.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "levels/level/level.hpp"

namespace ackboard {

struct CensusCount {
  std::int64_t monthly_cost_micro_usd = 0;
  std::size_t steps = 0;     // of all handlers
  std::uint64_t boards = 0;  // that win the stars for goals and for faults
  friend bool operator==(const CensusCount&, const CensusCount&) = default;
};

struct Census {
  std::string subject;              // census_subject() of the level that it is of
  std::vector<CensusCount> counts;  // the cheapest first, then the shortest; empty: there are too many boards
};

// What decides a census, as a hash: the level without its texts and answers.
std::string census_subject(const Level& level);
// Whether the built-in one is of the level as it is now, also if it only says that there are too many boards.
bool has_fresh_census(const Level& level);

using Censuses = std::map<std::string, Census, std::less<>>;  // by the name of their level
const Censuses& built_in_censuses();
// The text of levels/data/census.json, and back. What is no census is left out.
std::string census_text(const Censuses& censuses);
Censuses read_censuses(std::string_view text);

struct CensusOptions {
  std::uint32_t threads = 1;
  std::function<bool()> stop;  // asked now and then, from any thread: true gives up
  // How many events all runs may have together, about: five minutes of one processor. A level that needs more
  // has too many boards.
  std::uint64_t most_events = 4'000'000'000;
};

// Tries every board that the level allows: all values of its settings, and all handlers of up to one step
// more than the solution's that can run, but for those with a step that changes nothing or does an effect
// again. The result depends on nothing but the level and most_events.
Census take_census(const Level& level, const CensusOptions& options);

}  // namespace ackboard
