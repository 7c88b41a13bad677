// Finds a consumer that empties its database at each start, as Hibernate's create-drop does. A restart then
// erases the first copy of a duplicate, and makes finished payments look lost.
#pragma once

#include <expected>

#include "try/core/history.hpp"
#include "try/live/snapshot.hpp"

namespace ackboard::trial {

// Fails if the consumer erased a whole database. A part of one, or the keys of Redis, become a question.
// The snapshots are those around the latest run, which had no fault. The first run can lose the rows of
// --setup, and a later one those of the first run.
std::expected<void, std::string> check_erased_tables(const TrialOptions& options, History& history,
                                                     const Snapshot& before, const Snapshot& after);

}  // namespace ackboard::trial
