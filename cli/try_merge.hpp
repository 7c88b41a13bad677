// `ackboard merge` for the shards of a trial.
#pragma once

#include "cli/gate.hpp"

namespace ackboard {

// Returns nothing unless a file is a shard of a trial, which a build without `try` cannot read.
std::optional<ExitStatus> merge_trial(const GateArguments& arguments, bool has_out, Console& plain);

}  // namespace ackboard
