// A race pauses one message and lets another run. Two such pauses show the same, unless a step between them
// conflicts with the other message.
#pragma once

#include "try/core/plan/choices.hpp"

namespace ackboard::trial {

// For each pause that a default trial leaves out, the one that stands for it. `points` are the steps of the
// paused message, and `rivals` is a run that has the steps of the other one. A sequence needs its order.
std::map<Moment, Moment> equivalent_pauses(const Choices& choices, const FaultKind& kind,
                                           const std::vector<Point>& points, const Run& rivals,
                                           const std::string& order = "");
// This form finds the points of the kind itself. The result is empty for a kind that makes no pause.
std::map<Moment, Moment> equivalent_pauses(const Choices& choices, const FaultKind& kind);

// The number of races that are left out although their two payments can share memory.
std::size_t races_left_to_lockstep(const Choices& choices);

}  // namespace ackboard::trial
