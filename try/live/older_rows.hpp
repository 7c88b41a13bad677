// Finds the texts in the stores that are older than the trial. docs/rules.md says which of them are private.
#pragma once

#include "try/live/snapshot.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

// Call this with each snapshot. It searches each table once, as soon as a snapshot can show it.
void note_older_rows(const TrialOptions& options, const Snapshot& snapshot, const std::set<JobId>& known);

// An older text must not hide a table or a column that has the same name.
void allow_names_of(const RowChange& row, const PlaceInfo& info, OlderTexts& texts);

}  // namespace ackboard::trial
