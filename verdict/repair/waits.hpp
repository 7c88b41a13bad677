// A design can meet every goal and still make a job wait for hours after one short fault.
#pragma once

#include <string>
#include <vector>

#include "sim/search/run_judge.hpp"

namespace ackboard {

struct JobWait {
  Schedule faults;
  Duration takes{};   // from the job's arrival until it has ended
  Duration beyond{};  // the part of that time which is neither a fault's duration nor a message's delay
  std::uint64_t deliveries = 0;
  bool is_cut = false;  // the run ended before the job did
};

// The longest wait after a single fault or one of `more`. `board` has one job for each producer.
JobWait longest_wait(const Board& board, const SearchOptions& options, const std::vector<Schedule>& more);

// Says how long the job waits, and for what. Empty if the original waits about as long, unless the wait is
// for a key to expire.
std::string wait_sentence(const Board& board, std::uint64_t seed, const JobWait& wait,
                          const JobWait& original);

}  // namespace ackboard
