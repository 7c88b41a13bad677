// A pop from Redis is a delivery and its acknowledgment in one, so a crash loses the job.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// The request starts with its command, as in "BRPOP to redis".
bool is_destructive_pop(const std::string& request);
bool was_popped(const Job& job);
// Whether the fault can lose a job that the consumer takes with a pop. "--skip pop" leaves these out.
bool may_lose_popped_job(const History& history, const TrialFault& fault);

}  // namespace ackboard::trial
