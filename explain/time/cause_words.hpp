// Puts the results of the experiments about a missed time goal into sentences.
#pragma once

#include <string>
#include <vector>

#include "explain/time/time_cause.hpp"

namespace ackboard {

struct CauseWords {
  std::string headline;  // "db was down for 30 s. Without that, the run takes 40 s instead of 71 s."
  std::vector<std::string> notes;  // what further experiments have shown
};

CauseWords cause_words(const RunRecipe& recipe, const Goal& goal, const TimeAccount& account,
                       const TimeCause& cause);

}  // namespace ackboard
