// What a part holds and has done at a moment, for its card.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "gui/logic/board_run.hpp"

namespace ackboard {

struct PartCounts {
  bool up = true;
  bool is_frozen = false;
  std::uint32_t published = 0, confirmed = 0, told_failed = 0;             // of users: jobs; of a relay
  std::uint32_t in_outbox = 0;                                             // of a database: not sent yet
  std::uint32_t ready = 0, unsettled = 0, dead_lettered = 0, dropped = 0;  // of a broker: messages
  std::uint32_t delayed = 0;   // messages that a broker holds back; not in `ready`
  std::uint32_t to_retry = 0;  // what a webhook sender or a producer will send again; not in `unsettled`
  std::uint32_t handled = 0;   // of a consumer: deliveries
  std::uint32_t applied = 0, charged_twice = 0;              // of the only consumer: jobs
  bool is_one_of_several = false;                            // consumers
  PartBooks books{};                                         // of who is asked
  std::uint32_t unbooked = 0;                                // of who is called: jobs
  std::vector<std::pair<std::string, std::int64_t>> totals;  // by effect, if there is only one entity
};

// One for each part. Which jobs have their effects is counted at a consumer only where there is one.
std::vector<PartCounts> part_counts(BoardRun& run, std::size_t position);

}  // namespace ackboard
