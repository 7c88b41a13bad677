#include "report/reference/value_schema.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "io/text/unit_table.hpp"
#include "io/values/goal_text.hpp"
#include "io/values/value_parts.hpp"
#include "io/values/value_text.hpp"
#include "report/reference/catalog.hpp"
#include "report/reference/spelling_patterns.hpp"

namespace ackboard {
namespace {

const UnitRow* bare_unit(const QuantityRow& row) {
  const auto found =
      std::find_if(row.units.begin(), row.units.end(), [](const UnitRow& unit) { return unit.name.empty(); });
  return found == row.units.end() ? nullptr : &*found;
}

Json text_like(const std::string& pattern) {
  const std::string spaces = std::string(kSpacePattern) + '*';
  return {{"type", "string"}, {"pattern", "^" + spaces + pattern + spaces + "$"}};
}

// The patterns of amounts are long, so the schema defines each one once, under this name.
std::string definition_name(Quantity quantity) {
  switch (quantity) {
    case Quantity::duration:
      return "duration";
    case Quantity::memory:
      return "memory";
    case Quantity::processors:
      return "processors";
    case Quantity::money:
      return "money";
    case Quantity::ratio:
      return "ratio";
    case Quantity::rate:
      return "rate";
    case Quantity::count:
      break;
  }
  return "count";
}

// Draft 7 ignores the siblings of "$ref", so a reference that gets a description must be wrapped.
Json wrapped_reference(std::string_view name) { return {{"allOf", Json::array({reference_to(name)})}}; }

// Matches a word, a space and an amount: "every 5 ms".
Json amount_after(std::string_view word, Quantity quantity) {
  return text_like(any_case_pattern({&word, 1}) + std::string(kSpacePattern) + '+' +
                   amount_pattern(quantity));
}

std::optional<std::int64_t> bound_of(const Value& value) {
  const auto* amount = std::get_if<std::int64_t>(&value);
  return amount != nullptr ? std::optional(*amount) : std::nullopt;
}

// Of the quantities that are written without a unit.
Json bare_number(const ParamSpec& spec, const UnitRow& unit) {
  Json schema = {{"type", unit.scale == 1 ? "integer" : "number"}, {"minimum", 0}};
  const auto in_units = [&](std::int64_t amount) {
    return unit.scale == 1 ? Json(amount)
                           : Json(static_cast<double>(amount) / static_cast<double>(unit.scale));
  };
  if (const auto least = bound_of(spec.least)) schema["minimum"] = in_units(*least);
  if (const auto most = bound_of(spec.most); most && *most != INT64_MAX) schema["maximum"] = in_units(*most);
  return schema;
}

Json amount_schema(const ParamSpec& spec, Quantity quantity) {
  std::vector<Json> forms;
  const UnitRow* bare = bare_unit(quantity_row(quantity));
  if (bare != nullptr) forms.push_back(bare_number(spec, *bare));
  if (quantity != Quantity::count) forms.push_back(wrapped_reference(definition_name(quantity)));
  if (spec.type == ParamType::delay) {
    forms.push_back(wrapped_reference("exponential"));
    forms.push_back(wrapped_reference("percentiles"));
  }
  if (spec.may_name_producer) forms.push_back({{"type", "string"}, {"pattern", "[^0-9]"}});
  if (!spec.endless.empty()) forms.push_back(choice_schema({&spec.endless, 1}));
  return any_of(std::move(forms));
}

Json arrivals_schema() {
  constexpr std::string_view kAllAtOnce[] = {"at once"};
  return any_of({choice_schema(kAllAtOnce),
                 amount_after("every", Quantity::duration),
                 amount_after("poisson", Quantity::rate),
                 {{"type", "array"}, {"items", reference_to("duration")}}});
}

Json form_schema(const ParamSpec& spec) {
  switch (spec.type) {
    case ParamType::boolean:
      return {{"type", "boolean"}};
    case ParamType::choice:
      return choice_schema(spec.choices);
    case ParamType::durations:
      return {
          {"type", "array"}, {"items", reference_to("duration")}, {"minItems", may_be_empty(spec) ? 0 : 1}};
    case ParamType::arrivals:
      return wrapped_reference("arrivals");
    case ParamType::handler:
      return wrapped_reference("handler");
    case ParamType::steps:
      return {{"type", "array"}, {"anyOf", Json::array({reference_to("handler"), {{"maxItems", 0}}})}};
    case ParamType::topic:
      if (!spec.may_be_list) return wrapped_reference("topic");
      return any_of({reference_to("topic"),
                     Json{{"type", "array"}, {"items", reference_to("topic")}, {"minItems", 1}}});
    case ParamType::cases:
      return {{"type", "array"},
              {"items", {{"type", "string"}, {"pattern", "^[a-z0-9]+(_[a-z0-9]+)*$"}, {"maxLength", 40}}}};
    case ParamType::handlers:
      return wrapped_reference("handlers");
    case ParamType::integer:
      return bare_number(spec, *bare_unit(quantity_row(Quantity::count)));
    case ParamType::part:
    case ParamType::link:
    case ParamType::name:
      if (spec.may_be_list)
        return any_of({Json{{"type", "string"}},
                       Json{{"type", "array"}, {"items", {{"type", "string"}}}, {"minItems", 1}}});
      return {{"type", "string"}};
    default:
      return amount_schema(spec, quantity_of(spec.type).value());
  }
}

std::string description_of(const CatalogParam& param) {
  std::string text = std::string(param.meaning) + " Takes " + param.form + ".";
  if (!param.bounds.empty()) text += " Range: " + param.bounds + ".";
  if (param.standard.empty()) return text + " Required.";
  text += " Default: " + param.standard;
  if (!param.source.empty()) text += " (" + std::string(param.source) + ")";
  return text + ".";
}

// As it would stand in a file, which editors put there.
Json default_json(const ParamSpec& spec) {
  const std::string text = value_text(spec, spec.standard);
  const bool may_be_number = spec.type != ParamType::choice && spec.type != ParamType::name;
  Json json = may_be_number ? parsed_json(text) : Json(text);
  return json.is_discarded() ? Json(text) : json;
}

}  // namespace

Json reference_to(std::string_view name) { return {{"$ref", "#/definitions/" + std::string(name)}}; }

Json words_schema(std::string_view description) { return {{"type", "string"}, {"description", description}}; }

Json spellings_schema(std::span<const std::string_view> words) { return text_like(words_pattern(words)); }

Json choice_schema(std::span<const std::string_view> words) {
  const Json standard = {{"enum", words}};
  return {{"anyOf", Json::array({standard, spellings_schema(words)})}};
}

Json any_of(std::vector<Json> schemas) {
  std::vector<Json> different;
  for (Json& schema : schemas) {
    if (std::find(different.begin(), different.end(), schema) == different.end())
      different.push_back(std::move(schema));
  }
  return different.size() == 1 ? std::move(different.front()) : Json{{"anyOf", std::move(different)}};
}

Json param_schema(const ParamSpec& spec) {
  Json schema = {{"description", description_of(catalog_params({&spec, 1}).front())}};
  schema.update(form_schema(spec));
  if (!spec.required && !value_text(spec, spec.standard).empty()) schema["default"] = default_json(spec);
  return schema;
}

Json object_of(std::string_view description, Json properties, Json required) {
  return {{"description", description},
          {"type", "object"},
          {"properties", std::move(properties)},
          {"required", std::move(required)},
          {"additionalProperties", false}};
}

Json kind_schema(std::string_view member, std::string_view kind, std::string_view meaning,
                 std::span<const ParamSpec> specs) {
  Json properties = Json::object();
  properties[std::string(member)] = {{"description", meaning}};
  properties[std::string(member)].update(choice_schema({&kind, 1}));
  Json required = Json::array({member});
  for (const ParamSpec& spec : specs) {
    properties[std::string(spec.name)] = param_schema(spec);
    if (spec.required) required.push_back(spec.name);
  }
  return object_of(meaning, std::move(properties), std::move(required));
}

Json chosen_kind_schema(
    std::string_view member, std::string_view prefix,
    const std::vector<std::pair<std::string_view, std::string_view>>& names_and_meanings) {
  Json names = Json::array(), rules = Json::array();
  std::vector<std::string_view> words;
  for (const auto& [name, meaning] : names_and_meanings) {
    names.push_back({{"const", name}, {"description", meaning}});
    words.push_back(name);
    const Json is_this = {{"properties", {{std::string(member), spellings_schema({&words.back(), 1})}}},
                          {"required", Json::array({member})}};
    rules.push_back({{"if", is_this}, {"then", reference_to(std::string(prefix) + "_" + std::string(name))}});
  }
  names.push_back(spellings_schema(words));
  return {{"type", "object"},
          {"properties", {{std::string(member), {{"anyOf", std::move(names)}}}}},
          {"required", Json::array({member})},
          {"allOf", std::move(rules)}};
}

namespace {

Json amount_goal_schema(Quantity quantity) {
  constexpr std::string_view kGoalWords[] = {"none", "any"};
  const std::string amount = amount_pattern(quantity), spaces = std::string(kSpacePattern) + '*';
  const std::string comparison = any_case_pattern(goal_operators()) + spaces;
  const std::string range_start = amount + spaces + "\\.\\." + spaces;
  std::vector<Json> forms = {choice_schema(kGoalWords),
                             text_like("(" + comparison + "|" + range_start + ")?" + amount)};
  if (quantity == Quantity::count) forms.push_back({{"type", "integer"}, {"minimum", 0}});
  // 1 would be all of them, where most people mean one in a hundred.
  if (quantity == Quantity::ratio) forms.push_back({{"const", 0}});
  return any_of(std::move(forms));
}

}  // namespace

Json goal_schema(const MeasureKind& measure) {
  constexpr std::string_view kTruthWords[] = {"yes", "no", "true", "false", "any"};
  const std::optional<Quantity> quantity = quantity_of(measure.unit);
  const Json boolean = {{"type", "boolean"}};
  Json schema = {{"description", std::string(measure.meaning)}};
  schema.update(quantity ? wrapped_reference("goal_" + definition_name(*quantity))
                         : any_of({boolean, choice_schema(kTruthWords)}));
  return schema;
}

Json value_definitions() {
  Json definitions = Json::object();
  for (const Quantity quantity : {Quantity::duration, Quantity::memory, Quantity::processors, Quantity::money,
                                  Quantity::ratio, Quantity::rate})
    definitions[definition_name(quantity)] = text_like(amount_pattern(quantity));
  definitions["exponential"] = amount_after("exponential", Quantity::duration);
  Json percentiles = Json::object();
  for (const Percentile& each : kPercentiles) percentiles[std::string(each.name)] = reference_to("duration");
  definitions["percentiles"] =
      object_of("A latency by its percentiles.", std::move(percentiles), Json::array({"p50"}));
  definitions["percentiles"]["minProperties"] = 2;
  definitions["topic"] = {{"type", "string"}, {"pattern", "^[A-Za-z0-9_.:/-]{1,200}$"}};
  definitions["arrivals"] = arrivals_schema();
  for (const Quantity quantity :
       {Quantity::count, Quantity::duration, Quantity::money, Quantity::ratio, Quantity::rate})
    definitions["goal_" + definition_name(quantity)] = amount_goal_schema(quantity);
  return definitions;
}

}  // namespace ackboard
