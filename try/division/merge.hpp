// Joins the histories of shards into that of the undivided trial. This does no I/O.
//
// The planner goes through its stages again, and each schedule that it asks for is looked up in the shards.
// So the result does not depend on how they were divided, and a schedule that nobody ran is noticed.
#pragma once

#include <span>

#include "try/division/shard.hpp"

namespace ackboard::trial {

struct MissingRun {
  StagedSchedule planned;
  std::string reason, advice;  // the reason follows the schedule's name
};

struct MergedTrial {
  History history;
  std::vector<std::size_t> shard_of_run;
  std::map<std::size_t, Stage> stage_of_run;  // for the finished ones
  std::vector<MissingRun> missing;
  std::vector<LocatedRun> located_runs;
};

// The first shard supplies the fault-free runs. If several shards ran a schedule, a failure counts, except
// that the shards from `first_rerun` on replace what came before them.
MergedTrial merge_shards(const TrialOptions& options, std::span<const ShardResult> shards,
                         std::size_t first_rerun);

// It is no pass if a run is missing.
TrialAnswer answer_of(const TrialOptions& options, const MergedTrial& merged, const Ending& ending = {});

}  // namespace ackboard::trial
