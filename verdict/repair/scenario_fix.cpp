#include "verdict/repair/scenario_fix.hpp"

#include <algorithm>
#include <atomic>

#include "io/counterexample/counterexample.hpp"
#include "io/document/node_edit.hpp"
#include "io/edit/line_diff.hpp"
#include "io/edit/repaired_file.hpp"
#include "io/edit/text_edit.hpp"
#include "io/scenario/open_values.hpp"
#include "io/text/quoted_text.hpp"
#include "sim/report.hpp"
#include "verdict/repair/traffic_check.hpp"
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

// Traffic from --set only serves the search. Returns the variant with the traffic of the file, or nothing if
// it has that already, or needs the other.
std::optional<Variant> with_traffic_of_file(const std::string& text, Variant variant) {
  const auto read = read_scenario(text, {.variants = {variant.name}});
  if (!read || has_open_values(read->variants.front())) return std::nullopt;
  const Variant& filed = read->variants.front();
  bool differs = false;
  for (const Part& part : filed.board.parts) {
    Node* users = variant.document.find("board")->find(part.drafted);
    if (part.role != Role::publisher || users == nullptr) continue;
    for (const char* name : {"jobs", "arrivals", "entities"}) {
      const Node& stated = node_at(*filed.document.find("board")->find(part.drafted), name);
      if (is_same_value(stated, node_at(*users, name))) continue;
      differs = true;
      set_member(*users, name, stated);
    }
  }
  return differs ? reread(std::move(variant)) : std::nullopt;
}

// A switched variant is written as the one that it was made from. The switched base board of a file with
// variants becomes a further variant. Returns the text that has the variant under its new name.
std::string with_place_for(const std::string& text, Variant& variant) {
  if (variant.switch_arguments.empty()) return text;
  const Node before = parse_document(text).root.value_or(Node{});
  const Node& variants = node_at(before, "variants");
  if (!variant.switched_from.empty() || variants.members.empty()) {
    variant.name = variant.switched_from.empty() ? "default" : variant.switched_from;
    return text;
  }
  while (variants.find(variant.name) != nullptr) variant.name += "-fixed";
  Node after = before;
  object_at(object_at(after, "variants"), variant.name);
  return edited_text(text, before, after);
}

std::string text_with_repair(const std::string& original, std::uint64_t seed, const Repair& repair) {
  Variant variant = repair.design.variant;
  const std::string text = with_place_for(original, variant);
  return repaired_file(text, with_traffic_of_file(text, variant).value_or(variant), seed,
                       repair.screening.violated_in_run.empty(), repair.screening.violated.empty());
}

const Repair* repair_to_write(const RepairReport& report, std::string_view accepted) {
  if (!report.repairs.empty()) return &report.repairs.front();
  for (const DeliveryChoice& choice : report.choices) {
    if (accepted == (choice.is_at_most_once ? "at-most-once" : "at-least-once")) return &choice.repair;
  }
  return accepted == "closest" && report.closest ? &*report.closest : nullptr;
}

ShownRepair shown_repair(const ScenarioFile& file, const VariantFix& fix, const Repair& repair,
                         const ScreenOptions& options, const Context& context) {
  const std::uint64_t seed = file.scenario->seed;
  const std::string name = printable(file.file), text = text_with_repair(file.text, seed, repair);
  Variant placed = repair.design.variant;
  const std::string with_variant = with_place_for(file.text, placed);
  const std::optional<Variant> filed = with_traffic_of_file(with_variant, placed);
  return {&repair, "--- " + name + "\n+++ " + name + "\n" + diff_hunks(file.text, text),
          cost_changes(*fix.variant, repair.design.variant, seed, context),
          repair_code(fix.variant->board, repair.design.variant.board),
          filed ? traffic_sentence(variant_to_search(*filed, options.keeps_faults), options.search) : ""};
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

ScenarioFix fix_scenario(const ScenarioFile& file, const SearchPolicy& settings, bool is_thorough,
                         const Context& context) {
  const Scenario& scenario = file.scenario.value();
  ScenarioFix fix{file.file, scenario.name, search_options_of(scenario.seed, settings, context)};
  fix.is_imported = file.text.find(std::string("// ") + kSignOfImport) != std::string::npos;
  std::atomic<std::uint64_t> schedules{0};
  const ScreenOptions options = screen_options(scenario.seed, settings, context, schedules);
  const auto passes = [](const VariantFix& each) { return each.report.outcome == RepairOutcome::passes; };
  for (const bool is_expected_to_fail : {false, true}) {
    for (const Variant& variant : scenario.variants) {
      if (variant.is_for_comparison) continue;
      if ((!settings.takes_all_variants && variant.search_expects_miss) != is_expected_to_fail) continue;
      fix.variants.push_back({&variant, find_repairs(variant, options, is_thorough)});
    }
    if (!std::all_of(fix.variants.begin(), fix.variants.end(), passes)) break;
  }
  for (VariantFix& each : fix.variants) {
    for (const Repair& repair : each.report.repairs)
      each.repairs.push_back(shown_repair(file, each, repair, options, context));
    for (const DeliveryChoice& choice : each.report.choices)
      each.choices.push_back(shown_repair(file, each, choice.repair, options, context));
    if (each.report.closest) each.closest = shown_repair(file, each, *each.report.closest, options, context);
    fix.status = worse(fix.status, status_of_outcome(each.report.outcome, context));
  }
  if (context.is_interrupted()) fix.status = worse(fix.status, ExitStatus::interrupted);
  return fix;
}

std::string repaired_text(const ScenarioFile& file, const ScenarioFix& fix, std::string_view accepted) {
  std::string text = file.text;
  for (const VariantFix& each : fix.variants) {
    if (const Repair* repair = repair_to_write(each.report, accepted))
      text = text_with_repair(text, file.scenario->seed, *repair);
  }
  return text;
}

}  // namespace ackboard
