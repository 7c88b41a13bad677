// Puts the faults that are most likely to fail first. The order never decides which faults a passing trial
// runs.
#pragma once

#include "try/core/plan/choices.hpp"

namespace ackboard::trial {

// Whether the first payment only arrives again after all its work is done, which needs no restart.
bool is_plain_redelivery(const FaultSchedule& schedule, const TrialOptions& options);

// The indexes of one stage's schedules, in the order in which to run them.
std::vector<std::size_t> order_of(const std::vector<FaultSchedule>& schedules, const TrialOptions& options);

// What --fail-fast runs first: a plain redelivery, the first payment's failed calls, and one fault of each
// other kind. Where each run needs a new process anyway, the crashes after a write are added.
std::vector<Candidate> sample_faults(const Choices& choices);

// The candidates of the stages before the pairs.
std::vector<Candidate> all_single_faults(const Choices& choices);

// The finished runs in the order that they would have without samples.
std::vector<std::reference_wrapper<const Run>> runs_in_planned_order(const Choices& choices);

// Whether a script hands out the jobs and no request to Redis names a payment. Redis then seems to serve only
// the queue's library, so the default pairs put no second fault on it.
bool has_unlisted_script_queue(const Choices& choices);

}  // namespace ackboard::trial
