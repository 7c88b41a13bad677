// What was found out about one variant, told to people.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "cli/terminal.hpp"
#include "cli/verified_fix.hpp"
#include "explain/story/story.hpp"
#include "io/scenario/scenario.hpp"
#include "sim/tally.hpp"

namespace ackboard {

struct Explanation {
  const Variant& variant;
  const Tally& tally;
  std::span<const Entry> trace;
  std::vector<Story> stories;          // of the job that was asked for, else of all
  std::optional<JobId> job;            // that was asked for
  std::vector<Moment> moments;         // of that job
  std::vector<ExplainedMiss> missed;   // that no story is about; none if a job was asked for
  std::vector<GoalResult> violated{};  // all violated goals; none if a job was asked for
  std::optional<VerifiedFix> fix{};
};

// Stories that are alike are told three times, and the others counted, unless `all`. `keep_going` is asked
// before each group of them and each line of a job; once it says no, the rest of those is left out.
std::string explanation_text(const Explanation& explanation, bool all, const Style& style,
                             const std::function<bool()>& keep_going);

}  // namespace ackboard
