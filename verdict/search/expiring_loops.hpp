// A message that is retried without a limit still expires in the end, as it does on SQS after four days. No
// event marks that time, so RunJudge takes such a run for an endless loop.
#pragma once

#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"
#include "sim/search/run_judge.hpp"

namespace ackboard {

// Continues a run that was given up as a loop, if a message in it can expire. Returns whether it has then
// ended.
bool run_until_expiry(Simulation& simulation, std::uint64_t most_events);

// Judges each such counterexample by the real end of its run. If that leaves none, the result gets a doubt,
// because the search has not tried the faults in the rest of the run.
void judge_expiring_loops(const Variant& variant, const SearchOptions& options, SearchResult& result,
                          std::vector<std::string>& doubts);

}  // namespace ackboard
