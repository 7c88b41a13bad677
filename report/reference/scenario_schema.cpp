#include "report/reference/scenario_schema.hpp"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "io/scenario/blind_spots.hpp"
#include "io/scenario/board_reader.hpp"
#include "io/scenario/open_values.hpp"
#include "io/scenario/search_settings.hpp"
#include "io/scenario/variants.hpp"
#include "io/text/older_names.hpp"
#include "io/values/named_handlers.hpp"
#include "io/values/value_parts.hpp"
#include "report/reference/value_schema.hpp"
#include "sim/fault.hpp"
#include "sim/handler.hpp"
#include "sim/measure_kind.hpp"
#include "sim/part_kind.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {
namespace {

using NamesAndMeanings = std::vector<std::pair<std::string_view, std::string_view>>;

template <class Kinds>
NamesAndMeanings names_and_meanings(const Kinds& kinds) {
  NamesAndMeanings all;
  for (const auto* kind : kinds) all.emplace_back(kind->name, kind->meaning);
  return all;
}

// ---- handlers

Json step_schema() {
  Json names = Json::array();
  for (const StepKind* kind : written_step_kinds())
    names.push_back({{"const", kind->name}, {"description", kind->meaning}});
  names.push_back(spellings_schema(names_of(written_step_kinds())));
  return {{"anyOf",
           {{{"anyOf", std::move(names)}},
            chosen_kind_schema("step", "step", names_and_meanings(written_step_kinds()))}}};
}

Json handler_schema() {
  Json names = Json::array();
  std::vector<std::string_view> words;
  for (const HandlerPreset& preset : handler_presets()) {
    names.push_back({{"const", preset.name}, {"description", preset.meaning}});
    words.push_back(preset.name);
  }
  names.push_back(spellings_schema(words));
  return {{"anyOf", {{{"anyOf", std::move(names)}}, {{"type", "array"}, {"items", reference_to("step")}}}}};
}

// A variant changes some members of a handler's object, and removes a handler or a member with null.
Json named_handlers_schema(bool is_change) {
  const Json null = {{"type", "null"}};
  Json properties = Json::object(), required = Json::array();
  for (const ParamSpec& spec : named_handler_params()) {
    properties[std::string(spec.name)] = is_change ? any_of({param_schema(spec), null}) : param_schema(spec);
    if (spec.required && !is_change) required.push_back(spec.name);
  }
  std::vector<Json> forms{reference_to("handler"), object_of("A handler with its settings.",
                                                             std::move(properties), std::move(required))};
  if (is_change) forms.push_back(null);
  return {{"type", "object"},
          {"propertyNames", reference_to("topic")},
          {"additionalProperties", any_of(std::move(forms))}};
}

// ---- goals

Json goals_schema() {
  Json properties = Json::object();
  std::string with_effect;
  Json patterns = Json::object();
  for (const MeasureKind* measure : measure_kinds()) {
    properties[std::string(measure->name)] = goal_schema(*measure);
    if (measure->of_producer != nullptr)
      patterns["^" + std::string(measure->name) + " of .+$"] = goal_schema(*measure);
    if (measure->of_effect != nullptr)
      with_effect += (with_effect.empty() ? "" : "|") + std::string(measure->name);
  }
  patterns["^(" + with_effect + ") of [a-z0-9_]+$"] = {
      {"description", "The goal of one effect alone, such as \"duplicates of charge\"."}};
  return {{"description", "The goals of each variant: a measure and its required value."},
          {"type", "object"},
          {"properties", std::move(properties)},
          {"patternProperties", std::move(patterns)},
          {"additionalProperties", false}};
}

// ---- variants, which change the rest of the file

Json or_null(const Json& schema) { return {{"anyOf", {schema, {{"type", "null"}}}}}; }

// Which kind the part is may stand in the file alone, so parameters of all kinds fit.
Json changed_part_schema() {
  std::map<std::string_view, std::vector<Json>> forms;
  std::vector<std::string_view> order;
  std::set<std::string_view> may_be_open;
  for (const PartKind* kind : part_kinds()) {
    for (const ParamSpec& spec : kind->params()) {
      if (forms[spec.name].empty()) order.push_back(spec.name);
      forms[spec.name].push_back(spec.type == ParamType::handlers ? named_handlers_schema(true)
                                                                  : param_schema(spec));
      if (can_be_open(spec)) may_be_open.insert(spec.name);
    }
  }
  Json properties = {{"kind", choice_schema(names_of(part_kinds()))}};
  for (const std::string_view name : order) {
    if (may_be_open.contains(name)) forms[name].push_back(reference_to("open"));
    forms[name].push_back({{"type", "null"}});
    properties[std::string(name)] = any_of(std::move(forms[name]));
  }
  return {
      {"type", {"object", "null"}}, {"properties", std::move(properties)}, {"additionalProperties", false}};
}

Json changed_goals_schema() {
  Json goals = goals_schema();
  for (auto& [name, schema] : goals["properties"].items()) schema = or_null(schema);
  for (auto& [name, schema] : goals["patternProperties"].items()) schema = or_null(schema);
  return goals;
}

Json measure_name_schema() {
  Json measures = Json::array();
  for (const MeasureKind* measure : measure_kinds()) measures.push_back(measure->name);
  for (const OlderName& row : older_names()) {
    if (row.scope == NameScope::measure) measures.push_back(row.older);
  }
  return {{"anyOf", {{{"enum", std::move(measures)}}, {{"type", "string"}, {"pattern", " of "}}}}};
}

Json expect_schema() {
  constexpr std::string_view kExpectWords[] = {"pass", "fail", "meet", "miss"};
  const Json measure = measure_name_schema();
  const Json miss = {{"anyOf", {measure, {{"type", "array"}, {"items", measure}, {"minItems", 1}}}}};
  const Json what = {{"type", "object"},
                     {"properties", {{"fail", miss}, {"miss", miss}}},
                     {"minProperties", 1},
                     {"maxProperties", 1},
                     {"additionalProperties", false}};
  return {{"description",
           "\"fail\" for a variant that is expected to fail, or the goal that it must fail: {\"fail\": "
           "\"duplicates\"}."},
          {"anyOf", Json::array({choice_schema(kExpectWords), what})}};
}

// In a variant, null removes what the file states.
Json search_schema(bool is_of_variant) {
  const auto member = [is_of_variant](const Json& schema) {
    return is_of_variant ? or_null(schema) : schema;
  };
  Json durations = Json::object();
  for (const AssumptionSpec& spec : assumption_specs())
    durations[std::string(spec.param.name)] = member(param_schema(spec.param));
  const Json assume = {{"description", "How long the faults last that the design must survive."},
                       {"type", "object"},
                       {"properties", std::move(durations)},
                       {"additionalProperties", false}};
  return {{"description", "The goals, assumptions and expected result of `ackboard search`."},
          {"type", "object"},
          {"properties",
           {{"goals", member(reference_to(is_of_variant ? "changed_goals" : "goals"))},
            {"assume", member(assume)},
            {"expect", member(expect_schema())}}},
          {"additionalProperties", false}};
}

Json faults_schema(std::string_view description) {
  return {{"description", description}, {"type", "array"}, {"items", reference_to("fault")}};
}

Json until_schema() {
  const ParamSpec until{.name = "until",
                        .type = ParamType::duration,
                        .least = Duration{1},
                        .meaning = "Ends each run before this moment.",
                        .unset = "a run ends when nothing more can happen"};
  return param_schema(until);
}

// A variant can remove an outcome with null.
Json outcomes_schema(bool is_change) {
  const Json effects = {
      {"description", "The effects that stand at the end. Effects that no outcome lists are ignored."},
      {"type", "array"},
      {"uniqueItems", true},
      {"items", {{"type", "string"}}}};
  return {{"description", "The allowed end states of a job, by name. Any other counts in wrong_outcomes."},
          {"type", "object"},
          {"propertyNames", {{"minLength", 1}, {"maxLength", 200}, {"not", {{"pattern", "\\."}}}}},
          {"additionalProperties", is_change ? or_null(effects) : effects}};
}

Json not_modeled_schema() {
  const Json affects = {{"description", "The goals that are inconclusive: those on time, or all."},
                        {"enum", kAffectedGoals}};
  return {
      {"description", "What the scenario leaves out. Delete an entry once you know that it does not matter."},
      {"type", "array"},
      {"items",
       {{"type", "object"},
        {"properties",
         {{"affects", affects}, {"what", words_schema("The setting, and what it would change.")}}},
        {"required", {"affects", "what"}},
        {"additionalProperties", false}}}};
}

Json variant_schema() {
  const Json board = {{"description", "Changes to the parts; null removes a part or a parameter."},
                      {"type", {"object", "null"}},
                      {"additionalProperties", reference_to("changed_part")}};
  const Json links = {{"description", "Its links, instead of those of the file."},
                      {"type", {"array", "null"}},
                      {"items", reference_to("link")}};
  return {{"type", "object"},
          {"properties",
           {{"label", words_schema("The label in reports. The default is the name of the variant.")},
            {"expect", expect_schema()},
            {"board", board},
            {"links", links},
            {"faults", or_null(faults_schema("Its faults, instead of those of the file."))},
            {"more_faults", faults_schema("Faults besides those of the file.")},
            {"goals", or_null(reference_to("changed_goals"))},
            {"outcomes", or_null(outcomes_schema(true))},
            {"until", or_null(until_schema())},
            {"search", or_null(search_schema(true))},
            {"not_modeled", or_null(not_modeled_schema())}}},
          {"additionalProperties", false}};
}

// ---- the file

Json links_schema() {
  return {{"description", "The connections between parts. A link is named \"from->to\"."},
          {"type", "array"},
          {"items", reference_to("link")}};
}

Json board_schema() {
  return {{"description", "The parts: a name of yours, and an object with its kind and its parameters."},
          {"type", "object"},
          {"propertyNames", {{"minLength", 1}, {"maxLength", 200}, {"not", {{"pattern", "\\.|->"}}}}},
          {"additionalProperties", reference_to("part")}};
}

Json file_properties() {
  return {{"$schema", words_schema("Where your editor finds this schema; Ackboard does not read it.")},
          {"version", {{"description", "The version of the file format."}, {"const", 1}}},
          {"name", {{"description", "A short name."}, {"type", "string"}, {"minLength", 1}}},
          {"summary", words_schema("One sentence, shown above the table.")},
          {"seed",
           {{"description", "The seed for random numbers."},
            {"type", "integer"},
            {"minimum", 0},
            {"default", 1}}},
          {"board", board_schema()},
          {"links", links_schema()},
          {"faults", faults_schema("The faults to inject, and where.")},
          {"goals", reference_to("goals")},
          {"outcomes", outcomes_schema(false)},
          {"show",
           {{"description", "Measures to show in the table, besides those with a goal."},
            {"type", "array"},
            {"items", measure_name_schema()}}},
          {"until", until_schema()},
          {"search", search_schema(false)},
          {"not_modeled", not_modeled_schema()},
          {"variants",
           {{"description", "Changes to compare, by name."},
            {"type", "object"},
            {"additionalProperties", reference_to("variant")}}},
          {"level", level_schema()},
          {"try", try_schema()}};
}

template <class Kinds>
void define_kinds(Json& definitions, const std::string& prefix, const Kinds& kinds) {
  for (const auto* kind : kinds) {
    definitions[prefix + "_" + std::string(kind->name)] =
        kind_schema("kind", kind->name, kind->meaning, kind->params());
  }
  definitions[prefix] = chosen_kind_schema("kind", prefix, names_and_meanings(kinds));
}

void allow_open_values(Json& definitions) {
  definitions["open"] = {{"description", "Not stated yet. Every result is inconclusive until it is."},
                         {"const", kOpenValue}};
  for (const PartKind* kind : part_kinds()) {
    for (const ParamSpec& spec : kind->params()) {
      if (!can_be_open(spec)) continue;
      Json& stated = definitions["part_" + std::string(kind->name)]["properties"][std::string(spec.name)];
      Json either = Json::object();
      for (const char* annotation : {"description", "default"}) {
        if (stated.contains(annotation)) either[annotation] = stated[annotation];
        stated.erase(annotation);
      }
      either["anyOf"] = Json::array({stated, reference_to("open")});
      stated = std::move(either);
    }
  }
}

// An editor accepts a file that has an older key, but does not propose that key.
void add_older_keys(Json& definitions, const std::string& name, NameScope scope) {
  Json& properties = definitions[name]["properties"];
  for (const OlderName& row : older_names()) {
    const std::string key(row.name), older = report_name(key, scope);
    if (older == key || !properties.contains(key) || properties.contains(older)) continue;
    properties[older] = Json(properties[key]);
    properties[older]["doNotSuggest"] = true;
  }
}

// A condition can also be the name of any effect, so editors get the built-in ones as examples.
Json step_kind_schema(const StepKind& kind) {
  Json schema = kind_schema("step", kind.name, kind.meaning, step_params(kind));
  for (const char* condition : {"if", "unless"}) {
    if (schema["properties"].contains(condition))
      schema["properties"][condition]["examples"] = Json::array({kRedelivered, kEnough, kNewer});
  }
  return schema;
}

Json link_schema() {
  Json schema = kind_schema("kind", "link", "Joins two parts.", link_params());
  schema["properties"].erase("kind");
  schema["required"].erase(0);
  return schema;
}

Json definitions_of_schema() {
  Json definitions = value_definitions();
  define_kinds(definitions, "part", part_kinds());
  allow_open_values(definitions);
  define_kinds(definitions, "fault", fault_kinds());
  definitions["link"] = link_schema();
  for (const StepKind* kind : written_step_kinds()) {
    definitions["step_" + std::string(kind->name)] = step_kind_schema(*kind);
  }
  definitions["step"] = step_schema();
  definitions["handler"] = handler_schema();
  definitions["handlers"] = named_handlers_schema(false);
  definitions["goals"] = goals_schema();
  definitions["changed_part"] = changed_part_schema();
  definitions["changed_goals"] = changed_goals_schema();
  definitions["variant"] = variant_schema();
  for (const PartKind* kind : part_kinds())
    add_older_keys(definitions, "part_" + std::string(kind->name), scope_of_part(kind->name));
  add_older_keys(definitions, "changed_part", NameScope::worker);
  for (const char* name : {"goals", "changed_goals"}) add_older_keys(definitions, name, NameScope::measure);
  return definitions;
}

}  // namespace

Json scenario_schema() {
  return {{"$schema", "http://json-schema.org/draft-07/schema#"},
          {"title", "Ackboard scenario"},
          {"description",
           "Written by `ackboard catalog --schema` from the declarations of the engine; do not edit it. "
           "`ackboard check FILE` checks more, such as whether the parts fit together."},
          {"type", "object"},
          {"properties", file_properties()},
          // A file of settings for `try` needs no board.
          {"anyOf",
           {{{"required", {"version", "name", "board"}}},
            {{"required", Json::array({"try"})}, {"not", {{"required", Json::array({"board"})}}}}}},
          {"additionalProperties", false},
          {"definitions", definitions_of_schema()}};
}

}  // namespace ackboard
