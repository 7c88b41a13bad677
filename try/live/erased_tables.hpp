// Finds a consumer that empties its database at each start, as Hibernate's create-drop does. A restart then
// erases the first copy of a duplicate, and makes finished payments look lost.
#pragma once

#include "try/core/history.hpp"
#include "try/live/snapshot.hpp"

namespace ackboard::trial {

// The snapshots are those around the latest run, which had no fault. The first run can lose the rows of
// --setup, and a later one those of the first run. Returns an empty string unless a whole database was
// erased. A part of one, or the keys of Redis, become a question.
std::string erased_tables_error(const TrialOptions& options, History& history, const Snapshot& before,
                                const Snapshot& after);

}  // namespace ackboard::trial
