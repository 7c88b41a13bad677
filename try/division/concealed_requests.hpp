// Keeps the values in SQL and Redis commands that no report would show out of a shard file.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// Replaces each value with ***, unless the evidence of its run quotes it. The names of tables and keys stay,
// because the judge reads them. Call this while the rows still have their values.
void conceal_requests(const TrialOptions& options, History& history);

}  // namespace ackboard::trial
