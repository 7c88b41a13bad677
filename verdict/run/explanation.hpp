// Runs the variants of a scenario with a trace, and finds the cause of everything that went wrong.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "explain/diagram/sequence.hpp"
#include "explain/story/story.hpp"
#include "io/scenario/scenario.hpp"
#include "sim/tally.hpp"
#include "verdict/context.hpp"
#include "verdict/exit_status.hpp"
#include "verdict/repair/advice.hpp"

namespace ackboard {

struct Explanation {
  const Variant& variant;
  const Tally& tally;
  std::span<const Entry> trace;
  std::vector<Story> stories;          // of the job that was asked for, else of all
  std::optional<JobId> job;            // that was asked for
  std::vector<Moment> moments;         // of that job
  std::vector<ExplainedMiss> missed;   // that no story is about; for one job, only its wrong outcome
  std::vector<GoalResult> violated{};  // all violated goals; none if a job was asked for
  std::optional<FixAdvice> fix{};
  std::vector<Sequence> summaries{};  // the short form of each missed goal, and of the first distinct stories
  std::size_t unsummarized = 0;       // the number of stories for which no summary stands
};

struct ExplainSettings {
  std::optional<std::uint32_t> job{};  // from 1
  bool suggests_fix = false;
};

// Why the scenario cannot be explained: some variant lacks the job.
std::vector<Problem> problems_of_explaining(const Scenario& scenario, const ExplainSettings& settings);

// Calls `tell` for each variant until an interrupt comes. An explanation is valid only during that call.
ExitStatus explain_scenario(const Scenario& scenario, const ExplainSettings& settings, const Context& context,
                            const std::function<void(const Explanation&)>& tell);

}  // namespace ackboard
