#include "report/ci/overview.hpp"

#include <algorithm>

#include "io/values/goal_text.hpp"
#include "verdict/run/run_words.hpp"

namespace ackboard {
namespace {

const char* overview_verdict(Verdict verdict) {
  switch (verdict) {
    case Verdict::meets:
      return "pass";
    case Verdict::misses_as_expected:
      return "expected fail";
    case Verdict::misses:
      return "fail";
    case Verdict::meets_unexpectedly:
      return "not as expected";
    case Verdict::inconclusive:
      return "inconclusive";
    case Verdict::differs:
    case Verdict::faulty:
      break;
  }
  return "internal error";
}

Ink overview_ink(const VariantHead& variant, Verdict verdict) {
  if (verdict == Verdict::meets) return Ink::green;
  return is_fine(verdict) || (variant.is_for_comparison && verdict == Verdict::inconclusive) ? Ink::yellow
                                                                                             : Ink::red;
}

// Without a goal on the measure itself, this returns one on a single effect, and a violated one if there is
// any.
const GoalResult* judged_goal(const std::vector<GoalResult>& goals, const MeasureKind& measure) {
  const GoalResult* of_effect = nullptr;
  for (const GoalResult& result : goals) {
    const MeasureKind& own = *result.goal.measure;
    if (result.goal.is_implied && result.goal.is_any()) continue;
    if (&own == &measure) return &result;
    if (!own.effect.empty() && own.name.starts_with(measure.name) && (of_effect == nullptr || of_effect->met))
      of_effect = &result;
  }
  return of_effect;
}

ComparisonCell cell_of_goal(const GoalResult& result, const MeasureKind& measure, Ink of_failure) {
  return {measure_text(result.goal, result.value), result.met ? "pass" : "fail",
          result.goal.measure == &measure ? goal_phrase(result.goal) : "per effect",
          result.met ? Ink::green : of_failure};
}

ComparisonCell cell_of_search(const Subject& variant, const MeasureKind& measure) {
  const GoalResult* result = judged_goal(variant.goals, measure);
  ComparisonCell cell{"-", {}, {}};
  if (result != nullptr)
    cell = cell_of_goal(*result, measure, overview_ink(*variant.variant, variant.verdict));
  if (result != nullptr && result->met) {
    // A search may end at its first counterexample, so only a pass shows that the other goals are met.
    cell.value = variant.verdict == Verdict::meets ? "met" : "-";
    if (variant.verdict != Verdict::meets) cell.verdict.clear();
  }
  for (const BrokenGoal& broken : variant.search->broken) {
    if (broken.goal && broken.goal->measure == &measure && !broken.is_counted) cell.value = "violated";
  }
  if (measure.name == "monthly_cost")
    cell.value = measure_text(measure, variant.variant->board.monthly_cost_micro_usd());
  return cell;
}

OverviewRow overview_row(const FileFindings& file, const VariantHead& variant, Verdict verdict,
                         const std::vector<GoalResult>& goals) {
  std::vector<std::string> others;
  for (const GoalResult& result : goals) {
    if (result.met) continue;
    if (std::count(overview_measures().begin(), overview_measures().end(), result.goal.measure) > 0) {
      others.clear();
      break;
    }
    others.push_back(judged_goal_text(result));
  }
  return {&file, variant.name,        overview_verdict(verdict), overview_ink(variant, verdict),
          {},    joined(others, ", ")};
}

OverviewRow row_of_run(const FileFindings& file, const VariantResult& variant) {
  OverviewRow row = overview_row(file, variant, verdict_of(variant), variant.report.goals);
  for (const MeasureKind* measure : overview_measures()) {
    const GoalResult* result = judged_goal(variant.report.goals, *measure);
    ComparisonCell& cell = row.cells.emplace_back();
    if (result != nullptr) cell = cell_of_goal(*result, *measure, row.ink);
    if (result == nullptr || (result->goal.measure != measure && result->met))
      cell.value = measure_text(*measure, value_of(variant.report, measure->name));
  }
  return row;
}

OverviewRow row_of_search(const FileFindings& file, const Subject& variant) {
  OverviewRow row = overview_row(file, *variant.variant, variant.verdict, variant.goals);
  for (const MeasureKind* measure : overview_measures())
    row.cells.push_back(cell_of_search(variant, *measure));
  return row;
}

}  // namespace

const std::array<const MeasureKind*, 4>& overview_measures() {
  static const std::array kMeasures{find_measure_kind("duplicates"), find_measure_kind("completion_time"),
                                    find_measure_kind("lost_writes"), find_measure_kind("monthly_cost")};
  return kMeasures;
}

std::vector<OverviewRow> overview_of(const Findings& report) {
  std::vector<OverviewRow> rows;
  const std::vector<ComparisonCell> blank(overview_measures().size());
  for (const FileFindings& file : report.files) {
    if (file.search) {
      for (const Subject& variant : file.subjects) rows.push_back(row_of_search(file, variant));
      for (const auto* names : {&file.search->left_out, &file.search->without_goals}) {
        for (const std::string& name : *names)
          rows.push_back({&file, name, "not searched", Ink::faint, blank});
      }
    } else if (file.run) {
      for (const VariantResult& variant : file.run->result.variants)
        rows.push_back(row_of_run(file, variant));
    }
    const bool is_interrupted = file.status == ExitStatus::interrupted;
    if (is_interrupted || !file.problems.empty())
      rows.push_back({&file, {}, is_interrupted ? "interrupted" : "error", Ink::red, blank});
  }
  return rows;
}

Comparison comparison_of_search(const FileFindings& file) {
  Comparison comparison;
  std::vector<Goal> goals;
  for (const Subject& variant : file.subjects) {
    comparison.titles.push_back(printable(variant.title));
    for (const GoalResult& result : variant.goals) {
      const auto is_same = [&result](const Goal& goal) { return goal.measure == result.goal.measure; };
      if (result.is_shown() && std::none_of(goals.begin(), goals.end(), is_same))
        goals.push_back(result.goal);
    }
  }
  for (const Goal& goal : goals) {
    ComparisonRow row{std::string(goal.measure->label), goal_phrase(goal), {}};
    for (const Subject& variant : file.subjects) {
      ComparisonCell& cell = row.cells.emplace_back(cell_of_search(variant, *goal.measure));
      if (cell.goal == row.goal) cell.goal.clear();
    }
    comparison.rows.push_back(std::move(row));
  }
  return comparison;
}

}  // namespace ackboard
