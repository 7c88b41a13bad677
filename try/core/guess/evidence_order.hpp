// The clues that lie in the order of a payment's steps: what shares a transaction, and what follows a commit.
#pragma once

#include "try/core/guess/evidence.hpp"
#include "try/core/guess/evidence_lines.hpp"

namespace ackboard::trial {

using SightPointer = std::vector<Sight>::const_iterator;

// A commit of the application, and not of its queue library.
bool is_own_commit(const Sight& sight);
bool is_write_of(const Sight& sight, const StorePlace& place);
SightPointer first_write_of(const std::vector<Sight>& sights, const StorePlace& place);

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

// Whether the requests of the fault-free run leave room for a relay that works on this table.
bool may_be_relayed(const History& history, const StorePlace& place);

}  // namespace ackboard::trial
