// Runs the copies of --parallel. Each is a shard in a process of its own, and takes the next family of
// schedules that no other copy has claimed.
#pragma once

#include "try/division/shard.hpp"

namespace ackboard::trial {

struct CopyResults {
  std::vector<ShardResult> shards;
  std::string obstacle{};  // why the copies could not do their work
};

// Unless the copies start their own servers, the database must be prepared. When this returns, the copies and
// their stores are gone.
CopyResults run_copies(const TrialOptions& options);

}  // namespace ackboard::trial
