// Learns what one payment does in a place from the runs without faults. Each column gets the strictest
// measure under which all payments agree. No name plays a part.
#pragma once

#include "try/core/compare/tally.hpp"

namespace ackboard::trial {

// The facts of one payment, or the shared rows of a whole run.
struct HabitSample {
  std::vector<Fact> facts;
  double payments = 1;
};

struct Habit {
  PlaceMeasures measures;
  PlaceTally step;  // of one payment
  std::set<std::string>
      distinct;  // the columns in which each payment has its own value, as in a running balance
  std::set<std::string> unread;  // the columns that change unevenly; an empty name stands for the rows
};

Habit habit_of(const std::vector<HabitSample>& samples, const PlaceInfo& info);

}  // namespace ackboard::trial
