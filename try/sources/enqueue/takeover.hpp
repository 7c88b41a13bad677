// A second worker may take over the paused job when it should take the other one. No delivery can be seen, so
// the workers' steps must show which job it has.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// Whether such a step names its job. A poll for work does not, although it can count as a step of the copy.
bool is_named_step(MomentKind kind);
std::size_t named_steps_of_copy(const Job& job);

// Whether the paused worker had already claimed its job.
bool is_paused_after_claim(const Run& run);

// Whether the second worker of a race began with the paused job.
bool has_taken_paused_job(const Run& run);

}  // namespace ackboard::trial
