#include "verdict/baseline/old_values.hpp"

#include <algorithm>

#include "io/json/stored_values.hpp"
#include "io/text/older_names.hpp"
#include "io/values/goal_text.hpp"
#include "verdict/run/run_words.hpp"

namespace ackboard {
namespace {

const GoalResult* result_on(const Subject& variant, const MeasureKind& measure) {
  const auto found = std::find_if(variant.goals.begin(), variant.goals.end(),
                                  [&](const GoalResult& each) { return each.goal.measure == &measure; });
  return found == variant.goals.end() ? nullptr : &*found;
}

// With several seeds, a goal has the worst value, and the measure that of the first seed.
void add_value_of_run(const Json& before, const MeasureKind& measure, Subject& variant) {
  const Json* const goal = find_by(member_of(before, "goals"), "measure", report_name(measure));
  const Json& stored =
      goal != nullptr ? *goal : member_of(member_of(before, "measures"), report_name(measure).c_str());
  if (!stored.is_object()) return;
  const std::optional<std::int64_t> old = amount_of_json(measure.unit, member_of(stored, "value"));
  const GoalResult* const result = result_on(variant, measure);
  if (old == (result != nullptr ? result->value : value_of(variant.run->report, measure.name))) return;
  variant.old_values.push_back(
      {&measure, result != nullptr ? measure_text(result->goal, old) : measure_text(measure, old)});
}

// A search has a value only for a violated goal, and for the cost.
void add_value_of_search(const Json& before, const MeasureKind& measure, Subject& variant) {
  if (measure.unit == Unit::money) {
    if (const auto cost = amount_of_json(Unit::money, member_of(before, "monthly_cost")))
      variant.old_values.push_back({&measure, measure_text(measure, cost)});
    return;
  }
  const Json* const goal = find_by(member_of(before, "goals"), "measure", report_name(measure));
  const GoalResult* const result = result_on(variant, measure);
  if (goal == nullptr || result == nullptr || member_of(*goal, "met").is_null()) return;
  if (member_of(*goal, "met") == true && result->met) return;
  variant.old_values.push_back(
      {&measure, member_of(*goal, "met") == true
                     ? "met"
                     : measure_text(result->goal, amount_of_json(measure.unit, member_of(*goal, "value")))});
}

// A goal that is met only because it has changed is not a failure that is gone.
void mark_gone_failures(const Json& before, Subject& variant) {
  if (member_of(before, "verdict") == name_of(Verdict::inconclusive) && variant.verdict == Verdict::meets)
    variant.gone.emplace_back("it was inconclusive, and now passes");
  if (member_of(before, "verdict") != name_of(Verdict::misses) || !variant.is_decided()) return;
  for (const GoalResult& result : variant.goals) {
    const MeasureKind& measure = *result.goal.measure;
    const Json* const old = find_by(member_of(before, "goals"), "measure", report_name(measure));
    if (!result.met || old == nullptr || member_of(*old, "met") != false ||
        member_of(*old, "goal") != result.goal.text)
      continue;
    const std::string how =
        std::string(measure.label) + " was " +
        measure_text(result.goal, amount_of_json(measure.unit, member_of(*old, "value"))) +
        ", and now meets its goal";
    variant.gone.push_back(how);
    for (Check& check : variant.checks) {
      if (check.measure == &measure) check.gone = how;
    }
  }
}

}  // namespace

const std::array<const MeasureKind*, 4>& overview_measures() {
  static const std::array kMeasures{find_measure_kind("duplicates"), find_measure_kind("completion_time"),
                                    find_measure_kind("lost_writes"), find_measure_kind("monthly_cost")};
  return kMeasures;
}

void add_old_values(const Json& before, Subject& variant) {
  std::vector<const MeasureKind*> measures(overview_measures().begin(), overview_measures().end());
  for (const GoalResult& result : variant.goals) {
    if (std::count(measures.begin(), measures.end(), result.goal.measure) == 0)
      measures.push_back(result.goal.measure);
  }
  for (const MeasureKind* measure : measures) {
    variant.run != nullptr ? add_value_of_run(before, *measure, variant)
                           : add_value_of_search(before, *measure, variant);
  }
  if (!variant.variant->is_for_comparison) mark_gone_failures(before, variant);
}

}  // namespace ackboard
