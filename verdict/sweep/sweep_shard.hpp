// A shard of a sweep as a file: one line of JSON with the plan and the shard's rows, and a line with its
// hash.
#pragma once

#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "io/json/json.hpp"
#include "verdict/sweep/sweep.hpp"

namespace ackboard {

// A row as a shard and the report have it. docs/sweep.md describes the members.
Json sweep_row_json(const SweepRow& row);

std::string sweep_shard_text(const SweepPlan& plan, const SweepRows& rows);

bool is_sweep_shard(std::string_view text);

// Adds the shard's rows to `rows`. The first shard also sets the plan. Fails with the end of a sentence that
// says what is wrong with the shard.
std::expected<void, std::string> read_sweep_shard(std::string_view text, SweepPlan& plan, SweepRows& rows);

}  // namespace ackboard
