// Two payments in one process share its memory. The lockstep run tests most of that at each request at
// which both waited together. It misses a variable that another part of the handler overwrites.
#pragma once

#include "try/core/plan/choices.hpp"

namespace ackboard::trial {

// Whether the trial has a lockstep run, and each request shows which payment has sent it.
bool has_lockstep(const Choices& choices);

// The points of payment 1 in a process that has worked on both payments at once, without the middle
// of a long loop.
struct LockstepCover {
  std::set<Moment> in_step;      // the run held both payments there
  std::set<Moment> out_of_step;  // for example, one payment waited for the other's lock
};

// The result is empty before the lockstep run.
LockstepCover lockstep_cover(const Choices& choices, const std::vector<Point>& points);

}  // namespace ackboard::trial
