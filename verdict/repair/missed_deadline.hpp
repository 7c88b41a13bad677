// Explains a design that is safe, but that a fault of the search still makes too slow.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "verdict/repair/repair_search.hpp"

namespace ackboard {

struct MissedDeadline {
  MeasureList repaired;             // the goals that the original violates and this design does not
  std::string violation;            // "Completion time is 55.2 s, expected under 20 s"
  std::vector<std::string> faults;  // of the counterexample, in words
  std::string cause;                // names the timer, if an experiment has confirmed one
  std::string allowance;            // the member of a scenario file with which the design passes the search
};

// Returns nothing unless the design's search has failed only on goals of time, and only with a fault.
// `violated` has the goals that the original violates.
std::optional<MissedDeadline> missed_deadline_of(const Repair& design, const MeasureList& violated,
                                                 const ScreenOptions& options);

}  // namespace ackboard
