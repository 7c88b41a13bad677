#include "verdict/repair/scenario_fix.hpp"

#include <algorithm>
#include <atomic>

#include "io/edit/line_diff.hpp"
#include "io/edit/repaired_file.hpp"
#include "io/text/quoted_text.hpp"
#include "sim/report.hpp"
#include "verdict/run_doubts.hpp"

namespace ackboard {
namespace {

ExitStatus status_of_outcome(RepairOutcome outcome, const Context& context) {
  switch (outcome) {
    case RepairOutcome::passes:
    case RepairOutcome::repaired:
      return ExitStatus::all_met;
    case RepairOutcome::impossible:
    case RepairOutcome::not_found:
      return ExitStatus::goal_missed;
    case RepairOutcome::inconclusive:
      return ExitStatus::inconclusive;
    case RepairOutcome::stopped:
      return context.is_interrupted() ? ExitStatus::interrupted : ExitStatus::budget_ended;
    case RepairOutcome::error:
      break;
  }
  return ExitStatus::internal_fault;
}

std::vector<CostChange> cost_changes(const Variant& before, const Variant& after, std::uint64_t seed,
                                     const Context& context) {
  const auto run = [&](const Variant& variant) {
    return run_and_judge(variant_to_search(variant, false).board, seed, {},
                         [&](const RunProgress&) { return !context.is_interrupted(); });
  };
  const RunReport one = run(before), other = run(after);
  const auto change_of = [&](const char* name) {
    return CostChange{find_measure_kind(name), value_of(one, name), value_of(other, name)};
  };
  CostChange latency = change_of("latency_p99");
  // The latency of a run that applied fewer jobs covers only those, so it is no basis for a comparison.
  if (value_of(one, "applied") < value_of(other, "applied")) latency.before.reset();
  return {change_of("monthly_cost"), latency, change_of("record_peak")};
}

std::string text_with_repair(const std::string& text, std::uint64_t seed, const VariantFix& fix,
                             const Repair& repair) {
  return repaired_file(text, repair.design.variant, seed, fix.report.violated_by_own_faults.empty());
}

ShownRepair shown_repair(const ScenarioFile& file, const VariantFix& fix, const Repair& repair,
                         const Context& context) {
  const std::uint64_t seed = file.scenario->seed;
  const std::string name = printable(file.file), text = text_with_repair(file.text, seed, fix, repair);
  return {&repair, "--- " + name + "\n+++ " + name + "\n" + diff_hunks(file.text, text),
          cost_changes(*fix.variant, repair.design.variant, seed, context)};
}

ScreenOptions screen_options(std::uint64_t seed, const SearchPolicy& settings, const Context& context,
                             std::atomic<std::uint64_t>& schedules) {
  ScreenOptions options{search_options_of(seed, settings, context), settings.keeps_faults};
  options.search.stop = [&context] { return context.should_stop(); };
  options.search.progress = [&context, &schedules](std::uint64_t more) {
    context.progress({.done = schedules += more});
  };
  return options;
}

}  // namespace

RepairReport repair_variant(const Variant& variant, std::uint64_t seed, const SearchPolicy& settings,
                            bool is_thorough, const Context& context) {
  std::atomic<std::uint64_t> schedules{0};
  return find_repairs(variant, screen_options(seed, settings, context, schedules), is_thorough);
}

std::optional<Repair> best_change(const Variant& variant, std::uint64_t seed, const SearchPolicy& settings,
                                  const Context& context) {
  Context first_part = context;  // leaves half of the budget to the closest design
  first_part.spent = [&context](std::int64_t percent) { return context.should_stop(percent / 2); };
  RepairReport report = repair_variant(variant, seed, settings, false, first_part);
  if (!report.repairs.empty()) return std::move(report.repairs.front());
  if (report.closest) return std::move(report.closest);
  std::atomic<std::uint64_t> schedules{0};
  const ScreenOptions options = screen_options(seed, settings, context, schedules);
  std::optional<QuickRepair> closest = quick_repair(variant, options);
  constexpr std::size_t kDesigns = 300;  // foreign changes multiply the candidates
  if (!closest)
    closest = quick_repair(
        variant, options, [](const Remedy&) { return true; }, kDesigns);
  if (!closest) return std::nullopt;
  return std::move(closest->repair);
}

ScenarioFix fix_scenario(const ScenarioFile& file, const SearchPolicy& settings, bool is_thorough,
                         const Context& context) {
  const Scenario& scenario = file.scenario.value();
  ScenarioFix fix{file.file, scenario.name, search_options_of(scenario.seed, settings, context)};
  std::atomic<std::uint64_t> schedules{0};
  const ScreenOptions options = screen_options(scenario.seed, settings, context, schedules);
  const auto passes = [](const VariantFix& each) { return each.report.outcome == RepairOutcome::passes; };
  for (const bool is_expected_to_fail : {false, true}) {
    for (const Variant& variant : scenario.variants) {
      if ((!settings.takes_all_variants && variant.search_expects_miss) != is_expected_to_fail) continue;
      fix.variants.push_back({&variant, find_repairs(variant, options, is_thorough)});
    }
    if (!std::all_of(fix.variants.begin(), fix.variants.end(), passes)) break;
  }
  for (VariantFix& each : fix.variants) {
    for (const Repair& repair : each.report.repairs)
      each.repairs.push_back(shown_repair(file, each, repair, context));
    for (const DeliveryChoice& choice : each.report.choices)
      each.choices.push_back(shown_repair(file, each, choice.repair, context));
    fix.status = worse(fix.status, status_of_outcome(each.report.outcome, context));
  }
  if (context.is_interrupted()) fix.status = worse(fix.status, ExitStatus::interrupted);
  return fix;
}

std::string repaired_text(const ScenarioFile& file, const ScenarioFix& fix) {
  std::string text = file.text;
  for (const VariantFix& each : fix.variants) {
    if (!each.repairs.empty())
      text = text_with_repair(text, file.scenario->seed, each, each.report.repairs.front());
  }
  return text;
}

}  // namespace ackboard
