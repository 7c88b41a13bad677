// The faults that find the most bugs. A quick trial begins with them, and a failing one runs them before it
// stops, so that a minor failure does not hide a worse one.
#pragma once

#include "try/core/plan/choices.hpp"

namespace ackboard::trial {

// About 30 single faults, with some of each family. A fault that needs the run of another joins after that
// run.
std::set<TrialFault> promising_faults(const Choices& choices);

// Whether a promising fault runs before the others: a redelivery, a crash, an error, a pause, or the run that
// another kind of fault is compared with.
bool comes_first(const FaultSchedule& schedule, const TrialOptions& options);

inline bool is_one_of(const FaultSchedule& schedule, const std::set<TrialFault>& faults) {
  return schedule.pace == Pace::serial && schedule.faults.size() == 1 &&
         faults.contains(schedule.faults.front());
}

}  // namespace ackboard::trial
