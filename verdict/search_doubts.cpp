#include "verdict/search_doubts.hpp"

#include <algorithm>
#include <bit>
#include <optional>
#include <utility>

#include "explain/story/story.hpp"
#include "io/text/layout.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "sim/parts/scheduler.hpp"
#include "sim/search/probes.hpp"
#include "verdict/run_doubts.hpp"

namespace ackboard {
namespace {

bool tries(const SearchOptions& options, std::string_view name) {
  return std::any_of(options.kinds.begin(), options.kinds.end(),
                     [&](const FaultKind* kind) { return kind->name == name; });
}

// Why a search that found nothing has not tried what its --kinds ask for.
std::vector<std::string> untried_of(const Board& board, const SearchOptions& options,
                                    const SearchResult& result) {
  const auto shared = std::find_if(board.links.begin(), board.links.end(),
                                   [](const Link& link) { return !link.loses_one_alone; });
  std::vector<std::string> untried;
  if (tries(options, "disconnect") && !tries(options, "lose") && shared != board.links.end())
    untried.push_back(
        "over " + std::string(shared->protocol->name) +
        " a lost message also closes the connection, which counts as a `lose` fault; add lose to --kinds");
  std::uint64_t schedules = result.timings.safe;
  for (std::size_t faults = 1; faults < result.depths.size(); ++faults)
    schedules += result.depths[faults].schedules;
  if (schedules == 0 && untried.empty()) untried.push_back("no fault of these kinds can occur on this board");
  return untried;
}

// `until` can end a run before a late retry or redrive meets an expired key, or before a fault is over.
std::optional<std::string> doubt_about_until(const Board& board, const SearchOptions& options) {
  if (board.until == kEndless) return std::nullopt;
  const Assumptions assumed = options.assumed(board);
  Duration needed{};
  if (tries(options, "crash") && assumed.outage != kEndless) needed = assumed.outage.value_or(0s);
  if (tries(options, "slow")) needed = std::max(needed, assumed.pause.value_or(0s));
  const Duration latest = std::max(tries(options, "repeat") ? assumed.retry_within.value_or(0s) : 0s,
                                   tries(options, "redrive") ? assumed.redrive_within.value_or(0s) : 0s);
  std::vector<Duration> memories{board.longest_memory};
  for (const Part& part : board.parts) memories.push_back(part.key_lifetime);
  for (const Duration memory : memories) {
    if (memory > 0s && memory <= latest) needed = std::max(needed, memory + 2s);
  }
  // The fault has to fit in after the first job at least.
  Simulation simulation(board);
  simulation.run({.seed = options.seed});
  const std::vector<JobRow>& jobs = simulation.state().jobs;
  if (!jobs.empty()) needed = later(jobs.front().first_published, needed) - kStart;
  if (needed < board.until) return std::nullopt;
  return "\"until\" ends each run before a fault of the assumed duration has had its effect; raise it "
         "above " +
         exact_text(needed) + ", or assume less";
}

// What the run is still waiting for at `until` through no fault of the design: a scan, or the end of the
// default pause. Empty if it is neither.
std::string wait_beyond_until(const Board& board, const SearchOptions& options, const Schedule& faults) {
  Simulation simulation(board);
  simulation.reset({.seed = options.seed});
  simulation.inject(faults);
  while (!board.schedulers.empty() && simulation.step(RunJudge::kEventsBetweenPolls) &&
         !options.is_stopped()) {
  }
  for (std::uint32_t job = 0; job < board.jobs; ++job) {
    if (awaits_scan(simulation, JobId{job}))
      return "the scan that job " + std::to_string(job + 1) + " is waiting for; raise or remove it";
  }
  if (!options.excuses_pauses || std::none_of(faults.begin(), faults.end(), is_pause)) return {};
  return "it has recovered from the default pause of " +
         exact_text(options.assumed(board).pause.value_or(0s)) + "; raise it, or assume a shorter pause";
}

}  // namespace

std::vector<Goal> goals_on_uncovered_duplicates(const Variant& variant) {
  const std::vector<std::string_view> uncovered = effects_without_duplicate_goal(variant);
  if (uncovered.empty()) return {};
  const bool are_all = uncovered.size() == effect_names(variant.board).size();
  std::vector<Goal> goals;
  for (std::size_t at = 0; at < (are_all ? 1 : std::min(uncovered.size(), kMostSearchedGoals)); ++at) {
    const std::string name = are_all ? "duplicates" : "duplicates of " + std::string(uncovered[at]);
    goals.push_back({.measure = find_measure_kind(name), .least = {}, .most = 0, .text = "none"});
  }
  return goals;
}

std::vector<std::string> doubts_about_duplicates(const Variant& variant, const std::vector<Goal>& goals,
                                                 const SearchResult& result) {
  std::vector<std::string> doubts;
  for (const Break& found : result.breaks) {
    if (found.bit == kUnsettled) continue;
    const std::string name(goals[static_cast<std::size_t>(std::countr_zero(found.bit))].measure->name);
    std::vector<std::string> faults;
    for (const Injection& fault : found.faults) faults.push_back(fault_words(variant.board, fault));
    doubts.push_back("there is no goal on " + name + ", and " +
                     (faults.empty()       ? "they occur without any fault"
                      : faults.size() == 1 ? "this fault causes one: " + faults.front()
                                           : "these faults cause one: " + listed(faults)) +
                     " (add \"" + name + "\": \"none\", or \"any\" to allow them)");
  }
  return doubts;
}

void doubt_cut_off_runs(const Variant& variant, const SearchOptions& options, SearchResult& result,
                        std::vector<std::string>& doubts) {
  if (variant.board.until == kEndless || result.breaks.empty()) return;
  Board endless = variant.board;
  endless.until = kEndless;
  std::vector<std::string> waits;
  for (const Break& found : result.breaks) {
    if ((found.bit & goals_on_harm(variant.goals, Ending::until)) != 0) return;
    const std::string wait = wait_beyond_until(variant.board, options, found.faults);
    if (wait.empty() || judge_schedule(endless, variant.goals, options, found.faults) != 0) return;
    add_once(waits, wait);
  }
  if (options.is_stopped()) return;
  result.breaks.clear();
  for (const std::string& wait : waits) doubts.push_back("\"until\" ends a run before " + wait);
}

std::vector<std::string> doubts_of_search(const Variant& variant, const SearchOptions& options,
                                          const SearchResult& result) {
  std::vector<std::string> doubts = untried_of(variant.board, options, result);
  if (auto doubt = doubt_about_until(variant.board, options)) doubts.push_back(std::move(*doubt));
  return doubts;
}

}  // namespace ackboard
