#include "verdict/repair/repair.hpp"

#include <algorithm>
#include <utility>

#include "sim/report.hpp"
#include "verdict/repair/delivery_choices.hpp"

namespace ackboard {
namespace {

RepairReport search_repairs(const Variant& variant, const ScreenOptions& options,
                            const RepairLimits& limits) {
  RepairSearch search(variant, options, limits);
  RepairReport report{.repairs = search.run()};
  const Screening& original = search.original();
  report.violated = original.violated;
  report.doubts = original.search.doubts;
  report.designs_tried = search.designs_tried() - 1;
  report.unconfirmed = search.unconfirmed();
  if (original.failure && original.failure->counterexample == Violation::kOwnFaults)
    report.violated_by_own_faults = original.violated;
  if (!report.repairs.empty()) {
    report.outcome = RepairOutcome::repaired;
  } else if (original.passes) {
    report.outcome = RepairOutcome::passes;
  } else if (options.search.stop && options.search.stop()) {
    report.outcome = RepairOutcome::stopped;
  } else if (!original.failure) {
    const bool is_error = conclusion_of(original.search) == Conclusion::error;
    report.outcome = is_error ? RepairOutcome::error : RepairOutcome::inconclusive;
  }
  return report;
}

// A repair should pass under the variant's own faults too. If none does, one that passes the search and makes
// that run no worse is the next best.
RepairReport search_repairs_of_both(const Variant& variant, ScreenOptions options,
                                    const RepairLimits& limits) {
  RepairReport report = search_repairs(variant, options, limits);
  options.tolerated_in_run = std::exchange(report.violated_by_own_faults, {});
  if (report.outcome != RepairOutcome::not_found || options.tolerated_in_run.empty() ||
      options.keeps_faults || variant.board.faults.empty())
    return report;
  RepairReport lenient = search_repairs(variant, options, limits);
  if (lenient.outcome != RepairOutcome::repaired) return report;
  for (const Repair& repair : lenient.repairs) {
    for (const GoalResult& result :
         run_and_judge(repair.design.variant.board, options.search.seed, variant.goals).goals) {
      MeasureList& violated = lenient.violated_by_own_faults;
      if (!result.met && std::count(violated.begin(), violated.end(), result.goal.measure) == 0)
        violated.push_back(result.goal.measure);
    }
  }
  return lenient;
}

// Finds the properties of other people's systems without which there would be a repair.
std::vector<Remedy> find_obstacles(const Variant& variant, const ScreenOptions& options) {
  const RepairLimits limits{
      .confirms = false, .work = 8'000'000, .designs = 400, .allows = [](const Remedy&) { return true; }};
  std::vector<Repair> repairs = RepairSearch(variant, options, limits).run();
  if (repairs.empty()) return {};
  std::erase_if(repairs.front().changes, [](const Remedy& change) { return !change.is_foreign; });
  return std::move(repairs.front().changes);
}

// Goals on time, cost and counts can be out of reach although duplicates and losses are not.
std::optional<Repair> find_repair_of_harm(const Variant& variant, ScreenOptions options) {
  for (const Variant& each : {variant, variant_to_search(variant, options.keeps_faults)}) {
    for (const Goal& goal : each.goals) {
      if (!goal.is_implied && (!counts_harm(*goal.measure) || !goal.met_by(0)))
        options.tolerated_in_run.push_back(goal.measure);
    }
  }
  if (options.tolerated_in_run.empty()) return std::nullopt;
  options.tolerated_in_search = options.tolerated_in_run;
  std::vector<Repair> repairs = RepairSearch(variant, options, {.confirms = false, .designs = 400}).run();
  if (repairs.empty() || repairs.front().screening.violated.empty()) return std::nullopt;
  return std::move(repairs.front());
}

void add_choices(RepairReport& report, const Variant& variant, const ScreenOptions& options) {
  for (const bool is_at_most_once : {false, true}) {
    const std::optional<Variant> relaxed =
        with_relaxed_goals(variant, report.uncertain_effects, is_at_most_once);
    if (!relaxed) continue;
    RepairSearch search(*relaxed, options, {.repairs = 1});
    std::vector<Repair> repairs = search.run();
    if (search.original().passes)
      repairs.push_back(
          {{}, {*relaxed, variant_to_search(*relaxed, options.keeps_faults)}, 0, search.original()});
    if (!repairs.empty()) report.choices.push_back({is_at_most_once, std::move(repairs.front())});
  }
}

}  // namespace

RepairReport find_repairs(const Variant& variant, const ScreenOptions& options, bool is_thorough) {
  const Variant searched = variant_to_search(variant, options.keeps_faults);
  if (!searched.doubts.empty()) return {.outcome = RepairOutcome::inconclusive, .doubts = searched.doubts};
  const UncertainCalls uncertain = uncertain_calls(searched, options.search);
  RepairLimits limits{.is_thorough = is_thorough};
  if (uncertain.rule_out_repair) limits.allows = [](const Remedy&) { return false; };
  RepairReport report = search_repairs_of_both(variant, options, limits);
  if (report.outcome != RepairOutcome::not_found) return report;
  if (uncertain.rule_out_repair) {
    report.outcome = RepairOutcome::impossible;
    report.obstacles = uncertain.obstacles;
  } else {
    for (Remedy& change : find_obstacles(variant, options))
      report.obstacles.push_back(std::move(change.reason));
  }
  if (report.obstacles.empty()) report.closest = find_repair_of_harm(variant, options);
  const auto is_uncertain_call = [&uncertain](const std::string& obstacle) {
    return std::count(uncertain.obstacles.begin(), uncertain.obstacles.end(), obstacle) > 0;
  };
  if (std::none_of(report.obstacles.begin(), report.obstacles.end(), is_uncertain_call)) return report;
  report.uncertain_effects = uncertain.effects;
  add_choices(report, variant, options);
  return report;
}

std::optional<QuickRepair> quick_repair(const Variant& variant, ScreenOptions options,
                                        bool (*allows)(const Remedy&), std::size_t designs) {
  options.samples_sets = true;
  options.search.progress = nullptr;
  RepairLimits limits{.confirms = false, .work = 12'000'000, .designs = designs, .allows = allows};
  RepairSearch whole(variant, options, limits);
  std::vector<Repair> repairs = whole.run();
  MeasureList violated = whole.original().violated;
  limits.work /= 3;
  limits.designs /= 3;
  for (std::size_t at = 0; repairs.empty() && violated.size() > 1 && at < violated.size(); ++at) {
    MeasureList others = violated;
    others.erase(others.begin() + static_cast<std::ptrdiff_t>(at));
    options.tolerated_in_run = options.tolerated_in_search = others;
    repairs = RepairSearch(variant, options, limits).run();
  }
  if (repairs.empty()) return std::nullopt;
  const MeasureList& left = repairs.front().screening.violated;
  std::erase_if(violated,
                [&left](const MeasureKind* each) { return std::count(left.begin(), left.end(), each) > 0; });
  return QuickRepair{std::move(repairs.front()), std::move(violated)};
}

}  // namespace ackboard
