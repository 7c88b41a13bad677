// Two payments in one process share its memory. The lockstep run tests that at each request at which both
// waited together, so a race needs no pause there.
#pragma once

#include "try/core/plan/choices.hpp"

namespace ackboard::trial {

// Whether the trial has a lockstep run, and each request shows which payment has sent it.
bool has_lockstep(const Choices& choices);

// Those of payment 1's `points` at which the lockstep run did not hold both payments, for example because one
// waited for the other's lock. The result is empty before that run.
std::set<Moment> points_out_of_step(const Choices& choices, const std::vector<Point>& points);

}  // namespace ackboard::trial
