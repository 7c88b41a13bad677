#include "cli/run_json.hpp"

#include "cli/verdict.hpp"
#include "io/scenario/search_settings.hpp"

namespace ackboard {
namespace {

Json measures_json(const RunReport& report) {
  Json measures = Json::object();
  for (const MeasureResult& result : report.measures) {
    measures[std::string(result.measure->name)] = {{"value", amount_json(result.measure->unit, result.value)},
                                                   {"unit", unit_name(*result.measure)}};
  }
  return measures;
}

}  // namespace

Json goals_json(const RunReport& report) {
  Json goals = Json::array();
  for (const GoalResult& result : report.goals) {
    const MeasureKind& measure = *result.goal.measure;
    goals.push_back({{"measure", measure.name},
                     {"goal", result.goal.text},
                     {"value", amount_json(measure.unit, result.value)},
                     {"met", result.met}});
    if (result.goal.is_implied) goals.back()["implied"] = true;
  }
  return goals;
}

namespace {

Json spreads_json(const VariantResult& variant) {
  Json spreads = Json::array();
  for (std::size_t at = 0; at < variant.spreads.size(); ++at) {
    const GoalSpread& spread = variant.spreads[at];
    const MeasureKind& measure = *variant.report.goals[at].goal.measure;
    spreads.push_back({{"measure", measure.name},
                       {"least", amount_json(measure.unit, spread.least)},
                       {"most", amount_json(measure.unit, spread.most)},
                       {"missed", spread.missed},
                       {"worst_seed", spread.worst_seed}});
  }
  return spreads;
}

Json faults_json(const VariantResult& variant) {
  Json faults = Json::array();
  for (std::size_t at = 0; at < variant.faults.size(); ++at) {
    faults.push_back({{"place", variant.faults[at].path}, {"hits", variant.faults[at].hits}});
    if (at < variant.conditions.faults.size()) faults.back()["fault"] = variant.conditions.faults[at];
  }
  return faults;
}

Json variant_json(const VariantResult& variant, const VariantResult& first) {
  const RunReport& report = variant.report;
  Json json = {{"name", variant.name},
               {"label", variant.title()},
               {"fingerprint", hexadecimal(report.fingerprint)},
               {"unseed", hexadecimal(report.unseed)},
               {"settled", is_settled(report)},
               {"met", report.met},
               {"verdict", name_of(verdict_of(variant))},
               {"inconclusive_because", variant.doubts},
               {"expect", variant.expect_miss ? "miss" : "meet"},
               {"ending", ending_name(report.outcome.ending, variant.until)},
               {"measures", measures_json(report)},
               {"goals", goals_json(report)},
               {"faults", faults_json(variant)},
               {"same_traffic", variant.conditions.traffic == first.conditions.traffic},
               {"same_faults", variant.conditions.faults == first.conditions.faults}};
  add_assumptions_json(json, variant);
  if (!variant.simplification.empty()) json["simplification"] = variant.simplification;
  if (report.draws > 0) json["draws"] = report.draws;
  if (variant.seeds > 1) json["seeds"] = {{"count", variant.seeds}, {"goals", spreads_json(variant)}};
  if (variant.repeat) json["deterministic"] = verdict_of(variant) != Verdict::differs;
  if (!report.outcome.fault.empty()) json["fault"] = report.outcome.fault;
  return json;
}

}  // namespace

void add_assumptions_json(Json& json, const VariantResult& variant) {
  Json assumed = Json::object(), stated = Json::array();
  for (const AssumptionSpec& spec : assumption_specs()) {
    const std::optional<Duration>& duration = variant.assumed.*spec.member;
    if (!duration) continue;
    assumed[std::string(spec.param.name)] =
        *duration == kEndless ? Json() : amount_json(Unit::duration, duration->count());
    if (variant.stated.*spec.member) stated.push_back(spec.param.name);
  }
  json["assume"] = std::move(assumed);
  json["assume_stated"] = std::move(stated);
}

Json scenario_json(const std::string& file, const ScenarioResult& scenario) {
  Json json = {{"schema_version", kSchemaVersion},
               {"file", file},
               {"scenario", scenario.name},
               {"seed", scenario.seed},
               {"engine", kEngine}};
  if (!scenario.is_complete()) json["interrupted"] = true;
  Json& variants = json["variants"] = Json::array();
  for (const VariantResult& variant : scenario.variants)
    variants.push_back(variant_json(variant, scenario.variants.front()));
  return json;
}

std::string_view ending_name(Ending ending, Duration until) {
  switch (ending) {
    case Ending::drained:
      return "drained";
    case Ending::until:
      return until == kEndless ? "end_of_time" : "until";
    case Ending::event_limit:
      return "event_limit";
  }
  return {};
}

}  // namespace ackboard
