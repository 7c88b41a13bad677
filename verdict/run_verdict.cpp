#include "verdict/run_verdict.hpp"

#include <algorithm>

#include "io/scenario/blind_spots.hpp"
#include "io/scenario/open_values.hpp"
#include "verdict/event_limit.hpp"
#include "verdict/ignored_limits.hpp"
#include "verdict/run_doubts.hpp"

namespace ackboard {
namespace {

// How far a value is from its goal. Higher is worse, and a missing value is the worst.
std::int64_t distance(const Goal& goal, std::optional<std::int64_t> value) {
  if (goal.is_any()) return 0;
  if (!value) return INT64_MAX;
  std::int64_t farthest = INT64_MIN;
  if (goal.most) farthest = std::max(farthest, *value - *goal.most);
  if (goal.least) farthest = std::max(farthest, *goal.least - *value);
  return farthest;
}

void add_to(GoalSpread& spread, const GoalResult& result) {
  spread.missed += std::uint64_t{!result.met};
  spread.always_exists = spread.always_exists && result.value.has_value();
  if (!result.value) return;
  spread.least = std::min(spread.least.value_or(*result.value), *result.value);
  spread.most = std::max(spread.most.value_or(*result.value), *result.value);
}

// A goal holds if it holds on all seeds, and is shown with its worst value; a fault hits if it does on one.
void add_seed(JudgedRun& entry, const RunReport& report, std::uint64_t seed) {
  RunReport& whole = entry.report;
  for (std::size_t at = 0; at < report.goals.size(); ++at) {
    add_to(entry.spreads[at], report.goals[at]);
    if (distance(report.goals[at].goal, report.goals[at].value) <=
        distance(whole.goals[at].goal, whole.goals[at].value))
      continue;
    whole.goals[at] = report.goals[at];
    entry.spreads[at].worst_seed = seed;
  }
  whole.met = whole.met && report.met;
  whole.draws += report.draws;
  if (whole.outcome.fault.empty()) whole.outcome.fault = report.outcome.fault;
  for (std::size_t at = 0; at < report.faults.size(); ++at) whole.faults[at] += report.faults[at];
}

void keep_worst(std::vector<MeasureResult>& worst, const std::vector<MeasureResult>& more) {
  for (const MeasureResult& each : more) {
    const auto known = std::ranges::find(worst, each.measure, &MeasureResult::measure);
    if (known == worst.end()) {
      worst.push_back(each);
    } else {
      known->value = std::max(known->value, each.value);
    }
  }
}

}  // namespace

std::vector<MeasureResult> harmed_effects_in(const Board& board, const RunReport& report) {
  std::vector<MeasureResult> harmed;
  for (const std::string sum : {"duplicates", "lost_writes"}) {
    if (value_of(report, sum).value_or(0) == 0) continue;
    const std::vector<std::string_view> effects = effect_names(board);
    for (const std::string_view effect : effects) {
      const std::string name = sum + " of " + std::string(effect);
      // Only a board with several effects has a measure for each.
      const std::optional<std::int64_t> value = value_of(report, effects.size() == 1 ? sum : name);
      if (value > 0) harmed.push_back({find_measure_kind(name), value});
    }
  }
  return harmed;
}

JudgedRun judge_runs(const Variant& variant, std::uint64_t first_seed, std::uint64_t seeds,
                     const std::function<RunReport(std::uint64_t seed)>& run) {
  std::optional<std::string> cut_off;
  const auto excused_run = [&](std::uint64_t seed) {
    RunReport report = run(seed);
    if (auto doubt = excuse_event_limit(variant, report); !cut_off) cut_off = std::move(doubt);
    return report;
  };
  JudgedRun judged{variant, excused_run(first_seed), {}, seeds, {}, {}};
  for (std::size_t at = 0; seeds > 1 && at < judged.report.goals.size(); ++at) {
    judged.spreads.push_back({.worst_seed = first_seed});
    add_to(judged.spreads.back(), judged.report.goals[at]);
  }
  std::optional<std::string> duplicates = doubt_about_uncovered_duplicates(variant, judged.report);
  std::vector<std::string> exceeded;
  const auto watch_limits = [&](const RunReport& report) {
    if (exceeded.empty() && report.met && !report.interrupted)
      exceeded = doubts_about_exceeded_limits(variant, report.seed);
  };
  watch_limits(judged.report);
  judged.harmed_effects = harmed_effects_in(variant.board, judged.report);
  for (std::uint64_t more = 1; more < seeds && !judged.report.interrupted; ++more) {
    const RunReport report = excused_run(first_seed + more);
    judged.report.interrupted = report.interrupted;
    add_seed(judged, report, first_seed + more);
    watch_limits(report);
    keep_worst(judged.harmed_effects, harmed_effects_in(variant.board, report));
    if (duplicates) continue;
    duplicates = doubt_about_uncovered_duplicates(variant, report);
    if (duplicates) duplicates->insert(0, "with seed " + std::to_string(first_seed + more) + ", ");
  }
  if (judged.report.interrupted) return judged;
  judged.doubts = doubts_of(variant, judged.report);
  if (!has_open_values(variant)) {
    for (std::string& doubt : blind_spots_of(variant)) judged.doubts.push_back(std::move(doubt));
  }
  judged.doubts.insert(judged.doubts.end(), exceeded.begin(), exceeded.end());
  for (const auto& doubt : {cut_off, duplicates, doubt_about_replaced_faults(variant)}) {
    if (doubt) judged.doubts.push_back(*doubt);
  }
  return judged;
}

JudgedRun judge_run(const Variant& variant, const RunReport& report) {
  return judge_runs(variant, 0, 1, [&report](std::uint64_t) { return report; });
}

Conclusion conclusion_of(const JudgedRun& run) {
  if (!run.report.outcome.fault.empty() || (run.repeat && !run.repeat->outcome.fault.empty()))
    return Conclusion::error;
  if (!run.report.met) return Conclusion::fail;
  return run.doubts.empty() ? Conclusion::pass : Conclusion::inconclusive;
}

Verdict verdict_of(const JudgedRun& run) {
  const Conclusion conclusion = conclusion_of(run);
  if (conclusion == Conclusion::error) return Verdict::faulty;
  if (run.repeat &&
      (run.repeat->fingerprint != run.report.fingerprint || run.repeat->unseed != run.report.unseed))
    return Verdict::differs;
  if (run.expect_miss) {
    const bool fails = conclusion == Conclusion::fail && missing_failures(run).empty();
    return fails ? Verdict::misses_as_expected : Verdict::meets_unexpectedly;
  }
  if (conclusion == Conclusion::fail)
    return run.is_for_comparison ? Verdict::misses_as_expected : Verdict::misses;
  return conclusion == Conclusion::pass ? Verdict::meets : Verdict::inconclusive;
}

std::vector<const MeasureKind*> missing_failures(const JudgedRun& run) {
  std::vector<const MeasureKind*> missing = run.expected_misses;
  for (const GoalResult& result : run.report.goals) {
    if (!result.met) std::erase(missing, result.goal.measure);
  }
  return missing;
}

}  // namespace ackboard
