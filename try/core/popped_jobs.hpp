// A pop from Redis is a delivery and its acknowledgment in one, so a crash loses the job unless the worker
// has stored it again.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// The request starts with its command, as in "BRPOP to redis".
bool is_destructive_pop(const std::string& request);
// Whether the consumer sent such a request in the fault-free run, for a payment or not.
bool uses_destructive_pop(const History& history);
bool was_popped(const Job& job);
// Whether a store holds a popped job while the application works on it. These are the steps of one job.
bool is_stored_during_work(const std::vector<Sight>& sights);
// Whether the job of the fault-free run had been popped at this point, and was in no store.
bool is_popped_at(const History& history, const Moment& moment);
// Whether the fault can lose a job that the consumer takes with a pop. "--skip pop" leaves these out.
bool may_lose_popped_job(const History& history, const FaultSchedule& schedule, const TrialFault& fault);

// The UUIDs and long hexadecimal numbers in popped jobs, each with the key of its list.
using PoppedIds = std::map<std::string, std::string>;
void add_popped_ids(PoppedIds& ids, const std::string& key, std::string_view payload);

}  // namespace ackboard::trial
