// A shard of a sweep as a file: one line of JSON with the plan and the shard's rows, and a line with its
// hash.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/sweep/sweep.hpp"

namespace ackboard {

// `rows` has all rows of the sweep, and null for those of other shards.
std::string sweep_shard_text(const SweepPlan& plan, const std::vector<Json>& rows);

bool is_sweep_shard(std::string_view text);

// Adds the shard's rows to arguments.known. The first shard also sets the plan. Returns what is wrong with
// the shard, as the end of a sentence, or nothing.
std::string read_sweep_shard(std::string_view text, SweepArguments& arguments);

}  // namespace ackboard
