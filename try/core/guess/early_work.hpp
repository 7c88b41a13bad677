// Work that starts before the transaction which it depends on has committed.
#pragma once

#include "try/core/history.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

// Whether a job went into another store between a write and its commit.
bool adds_job_before_commit(const std::vector<Sight>& sights);
// The first payment of the first run whose worker then used the database before that commit, and changed or
// sent nothing for it. Returns nullptr if there is none.
const Job* job_before_commit(const History& history);
// Describes what that job has lost. The text is empty if its work may only be invisible. The stores must have
// been read after the run.
std::string early_job_loss(const TrialOptions& options, const History& history, const Job& job);
// The table that another connection read only between the job's insert and its commit, or an empty string.
std::string table_read_before_commit(const History& history, const Job& job);
// Marks the lines that show such early work: the addition of its job, its first query and the commit.
void mark_early_work(const Run& run, const Job& job, std::vector<StoryLine>& story);

}  // namespace ackboard::trial
