// Learns what one payment does in a place from the runs without faults. Each column gets the strictest
// measure under which all payments agree. No name plays a part.
#pragma once

#include "try/core/compare/tally.hpp"

namespace ackboard::trial {

struct Habit {
  PlaceMeasures measures;
  PlaceTally step;  // of one payment
  // The columns in which each payment has its own value, as in a running balance. A number has its step.
  std::map<std::string, double> distinct;
  std::set<std::string> unread;  // the columns that change unevenly; an empty name stands for the rows
};

Habit habit_of(std::vector<HabitSample> samples, const PlaceInfo& info);

}  // namespace ackboard::trial
