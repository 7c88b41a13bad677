// Finds what a fault has left for later, such as a stored retry. A run whose payments all look finished can
// still repeat an effect when that work becomes due.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

struct LeftWork {
  std::string place;           // such as "retries.run_at"; empty for a timer in the consumer's memory
  Millis due_in{0};            // from the last reading of the stores; 0 if any poll may take the work
  bool is_due_by_age = false;  // a query selects the row once it is old enough, and the age is unknown
  std::string state{};  // the columns, flags and statuses of an unusual row, by which a sweeper may select it
};

// The rows of the run that payments do not leave without a fault.
std::vector<LeftWork> work_left_in_stores(const History& history, const Run& run);
// Whether the run, once it has finished, goes on until that work is due.
bool outlasts_left_work(const Run& run);
// Whether the fault gave an error at a step that consumers often retry from a timer.
bool may_leave_timer(const Run& run);

}  // namespace ackboard::trial
