// The clues that lie in the order of a payment's steps: what shares a transaction, and what follows a commit.
#pragma once

#include "try/core/guess/evidence.hpp"
#include "try/core/guess/evidence_lines.hpp"

namespace ackboard::trial {

// Shows the mail that the job sent too often, and notes what lay around its first copy.
void inspect_repeated_mail(const History& history, const Job& job, TrialRow& row, EvidenceLines& lines);

// The conditional update that precedes the write of this place in one transaction, if the job sent it twice.
std::optional<std::string> repeated_conditional_update(const History& history, const Job& job,
                                                       const StorePlace& place);
// Whether a commit lies between the writes of these places without faults.
bool are_committed_apart(const History& history, const StorePlace& one, const StorePlace& other);
// Whether the first write of one place comes after the last write of the other, and after the acknowledgment
// or in a worker.
bool is_written_by_later_work(const History& history, const StorePlace& later, const StorePlace& earlier);

// The request that adds a job after the handler's commit, if this job's commit came without it.
std::optional<std::string> omitted_job_addition(const History& history, const Job& job);
// Whether a job went into another store between a write and its commit.
bool adds_job_before_commit(const std::vector<Sight>& sights);
// Whether the worker then used the database before that commit, and changed or sent nothing for the payment.
bool drops_job_before_commit(const Job& job);
// The table of that transaction to which the worker tried to write before the commit, or an empty string.
std::string table_of_missed_write(const History& history, const Job& job);
// The table into which that transaction inserted, if the worker read it before the commit and never
// afterwards.
std::string table_of_missed_read(const History& history, const Job& job);
// The table that another connection read only between the job's insert and its commit, or an empty string.
std::string table_read_before_commit(const History& history, const Job& job);
// Marks the lines that show such early work: the addition of its job, its first query and the commit.
void mark_early_work(const Run& run, const Job& job, std::vector<StoryLine>& story);

// Whether the requests of the fault-free run leave room for a relay that works on this table.
bool may_be_relayed(const History& history, const StorePlace& place);

}  // namespace ackboard::trial
