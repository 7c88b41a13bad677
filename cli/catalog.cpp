#include "cli/catalog.hpp"

#include <algorithm>
#include <cctype>
#include <map>
#include <span>

#include "io/scenario/board_reader.hpp"
#include "io/text/say.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/value_parts.hpp"
#include "io/values/value_text.hpp"
#include "sim/fault.hpp"
#include "sim/handler.hpp"
#include "sim/measure_kind.hpp"
#include "sim/part_kind.hpp"
#include "sim/protocol_kind.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {
namespace {

std::string_view type_name(ParamType type) {
  switch (type) {
    case ParamType::boolean:
      return "boolean";
    case ParamType::count:
      return "count";
    case ParamType::duration:
      return "duration";
    case ParamType::durations:
      return "durations";
    case ParamType::delay:
      return "delay";
    case ParamType::memory:
      return "memory";
    case ParamType::processors:
      return "processors";
    case ParamType::money:
      return "money";
    case ParamType::probability:
      return "probability";
    case ParamType::choice:
      return "choice";
    case ParamType::arrivals:
      return "arrivals";
    case ParamType::handler:
      return "handler";
    case ParamType::part:
      return "part";
    case ParamType::link:
      return "link";
    case ParamType::name:
      return "name";
  }
  return {};
}

std::string standard_text(const ParamSpec& spec) {
  if (spec.required) return {};
  std::string text = value_text(spec, spec.standard);
  if (!text.empty()) return text;
  return spec.unset.empty() ? "not set" : std::string(spec.unset);
}

std::string type_form_of(ParamSpec spec) {
  if (spec.type == ParamType::choice) return {};
  spec.endless = {};
  return form_text(spec);
}

}  // namespace

std::vector<CatalogParam> catalog_params(std::span<const ParamSpec> specs) {
  std::vector<CatalogParam> params;
  for (const ParamSpec& spec : specs) {
    params.push_back({spec.name, type_name(spec.type), form_text(spec), bounds_text(spec),
                      standard_text(spec), spec.meaning, spec.source, type_form_of(spec), spec.endless});
  }
  return params;
}

namespace {

std::string yes_or_no(bool value) { return value ? "yes" : "no"; }

std::string role_name(Role role) {
  switch (role) {
    case Role::publisher:
      return "publishes jobs";
    case Role::broker:
      return "stores and delivers messages";
    case Role::consumer:
      return "handles deliveries";
    case Role::store:
      return "stores what handlers write";
    case Role::called:
      return "is called by handlers";
    case Role::relay:
      return "publishes an outbox";
  }
  return {};
}

std::string price_text(const PartKind& kind) {
  const std::int64_t price = kind.price_micro_usd == nullptr ? 0 : kind.price_micro_usd(kind.defaults());
  return price == 0 ? "not priced" : rounded_text(Quantity::money, price) + "/mo";
}

CatalogEntry entry_of(const PartKind& kind) {
  CatalogEntry entry{
      kind.name,
      kind.meaning,
      {{"role", role_name(kind.role)}, {"price", price_text(kind)}, {"can crash", yes_or_no(kind.can_crash)}},
      catalog_params(kind.params())};
  if (!kind.simplification.empty())
    entry.facts.push_back({"simplified", std::string(kind.simplification), "simplification"});
  return entry;
}

CatalogEntry entry_of(const FaultKind& kind) {
  return {kind.name, kind.meaning, {}, catalog_params(kind.params())};
}

CatalogEntry entry_of(const ProtocolKind& kind) {
  return {kind.name,
          kind.meaning,
          {{"round trips of a request", std::to_string(kind.request_round_trips), "round trips per request"},
           {"round trips of a delivery and its acknowledgment",
            std::to_string(kind.acknowledgment_round_trips), "round trips per acknowledged delivery"},
           {"loses one publish or confirm alone", kind.loses_one_alone ? "yes" : "no",
            "connection survives a lost publish or confirm"},
           {"loses one delivery or acknowledgment alone", "only on a lease broker",
            "connection survives a lost delivery or acknowledgment"},
           {"source", std::string(kind.source)}},
          {}};
}

CatalogEntry entry_of(const StepKind& kind) {
  return {kind.name,
          kind.meaning,
          {{"takes the handling time", yes_or_no(kind.takes_handling_time), "uses handling_time"}},
          catalog_params(step_params(kind))};
}

CatalogEntry entry_of(const HandlerPreset& preset) {
  std::string steps;
  for (const std::string_view step : preset.steps) steps += (steps.empty() ? "" : ", ") + std::string(step);
  return {preset.name, preset.meaning, {{"steps", steps}}, {}};
}

CatalogEntry entry_of(const MeasureKind& kind) {
  return {kind.name,
          kind.meaning,
          {{"label", std::string(kind.label)}, {"unit", std::string(unit_name(kind))}},
          {}};
}

// There is one kind of link, declared where scenarios are read.
CatalogGroup link_group() {
  const CatalogEntry link{"link",
                          "A network connection between two parts. Faults refer to it as `from->to`.",
                          {},
                          catalog_params(link_params())};
  return {"link",
          "Links",
          "an element of \"links\"",
          {link},
          "A link goes from users to a broker; from a broker to a consumer; from a consumer to a database, "
          "service, payment provider or broker; or from a relay to a database or broker."};
}

// What it sets other than by default.
std::string values_of(const PartKind& kind, const ParamSpec& product, std::size_t which) {
  std::any params = kind.defaults();
  product.set(params, Value{static_cast<std::int64_t>(which)});
  const std::any usual = kind.defaults();
  std::string text;
  for (const ParamSpec& spec : kind.params()) {
    if (!spec.products.empty()) continue;
    const std::string value = value_text(spec, spec.get(params));
    if (value != value_text(spec, spec.get(usual)))
      text += (text.empty() ? "`" : ", `") + std::string(spec.name) + "` " + value;
  }
  return text.empty() ? "the defaults" : text;
}

CatalogGroup product_group() {
  CatalogGroup group{"product",
                     "Products",
                     "the \"product\" of a broker, payment provider or service",
                     {},
                     "A product changes the defaults of a part. Parameters that you set take precedence."};
  for (const PartKind* kind : part_kinds()) {
    for (const ParamSpec& spec : kind->params()) {
      for (std::size_t at = 0; at < spec.products.size(); ++at) {
        const ProductFacts& facts = spec.products[at];
        const auto is_same = [&](const CatalogEntry& entry) { return entry.name == facts.name; };
        if (std::any_of(group.entries.begin(), group.entries.end(), is_same)) continue;
        group.entries.push_back({facts.name,
                                 facts.meaning,
                                 {{"for", std::string(kind->name)},
                                  {"sets", values_of(*kind, spec, at)},
                                  {"source", std::string(facts.source)}},
                                 {}});
      }
    }
  }
  return group;
}

template <class Kinds>
CatalogGroup group_of(std::string_view name, std::string_view title, std::string_view place,
                      const Kinds& kinds, std::string_view introduction = {}) {
  CatalogGroup group{name, title, place, {}, introduction};
  for (const auto& kind : kinds) {
    if constexpr (std::is_pointer_v<std::remove_cvref_t<decltype(kind)>>) {
      group.entries.push_back(entry_of(*kind));
    } else {
      group.entries.push_back(entry_of(kind));
    }
  }
  return group;
}

}  // namespace

std::vector<CatalogGroup> catalog() {
  return {
      group_of("part", "Parts", "the \"kind\" of a part in \"board\"", part_kinds(),
               "A *consumer* is a part that runs a handler. A *called part* is a provider or service that a "
               "handler calls. A broker is a *connection*, *lease* or *offset broker*, according to its "
               "`redelivery`."),
      product_group(),
      group_of("fault", "Faults", "the \"kind\" of a fault in \"faults\"", fault_kinds(),
               "*Selectors* (`job`, `every`, `delivery`, `message`, `request`, `nth`, `from`, `to`, "
               "`probability`) choose which occurrences a fault hits; all that you set must match. A fault "
               "needs at least one selector, or a time in `at`. Times count from the start of the run."),
      link_group(),
      group_of("protocol", "Protocols", "the \"protocol\" of a link in \"links\"", protocol_kinds()),
      group_of("step", "Steps", "a step in the list of a \"handler\"", step_kinds(),
               "Write a step as its name, `\"ack\"`, or with parameters: `{\"step\": \"call\", \"key\": "
               "\"business_id\"}`. When `check` or `record` finds a duplicate, the handler rolls back, "
               "acknowledges and skips its other steps."),
      group_of("handler", "Handlers",
               "a preset for the \"handler\" of a consumer, in place of a list of steps", handler_presets()),
      group_of("measure", "Measures", "the name of a goal in \"goals\"", measure_kinds(),
               "`duplicates`, `lost_writes` and `effects` can be limited to one effect, as in `duplicates of "
               "charge`. A measure that is undefined in a run fails any goal except `any`."),
  };
}

std::vector<CatalogGroup> catalog_named(std::string_view name) {
  std::vector<CatalogGroup> groups = catalog();
  for (CatalogGroup& group : groups) {
    std::erase_if(group.entries, [&](const CatalogEntry& entry) { return entry.name != name; });
  }
  std::erase_if(groups, [](const CatalogGroup& group) { return group.entries.empty(); });
  return groups;
}

std::vector<std::string_view> catalog_names() {
  std::vector<std::string_view> names;
  for (const CatalogGroup& group : catalog()) {
    for (const CatalogEntry& entry : group.entries) names.push_back(entry.name);
  }
  return names;
}

namespace {

std::string label_of(const CatalogFact& fact) {
  return std::string(fact.label.empty() ? fact.name : fact.label);
}

constexpr std::size_t kWidest = 100;  // longer lines are hard to read, however wide the terminal is

// "  workers  How many deliveries are handled at a time.
//            a whole number, 1 to 1000. Default: 1 (design)."
std::string param_text(const CatalogParam& param, std::size_t name_width, std::size_t width,
                       const Style& style) {
  const std::string indent(name_width + 4, ' ');
  std::string text = paragraph("  " + padded(param.name, name_width) + "  ", param.meaning, width);
  text.replace(2, param.name.size(), inked(style, Ink::bold, param.name));
  std::string form = "Takes " + param.form + ".";
  if (!param.bounds.empty()) form += " Range: " + param.bounds + ".";
  text += paragraph(indent, form, width);
  if (param.standard.empty()) return text + paragraph(indent, "Required.", width);
  std::string standard = "Default: " + param.standard;
  if (!param.source.empty()) standard += " (" + std::string(param.source) + ")";
  return text + paragraph(indent, standard + ".", width);
}

std::string entry_text(const CatalogGroup& group, const CatalogEntry& entry, std::size_t width,
                       const Style& style) {
  std::string text = inked(style, Ink::bold, entry.name) +
                     inked(style, Ink::faint, " (" + std::string(group.name) + ")") + "\n" +
                     paragraph("  ", entry.meaning, width);
  for (const CatalogFact& fact : entry.facts) {
    text += paragraph("  ", label_of(fact) + ": " + fact.text, width);
  }
  std::size_t name_width = 0;
  for (const CatalogParam& param : entry.params) name_width = std::max(name_width, param.name.size());
  for (const CatalogParam& param : entry.params) text += "\n" + param_text(param, name_width, width, style);
  return text;
}

}  // namespace

std::string catalog_text(const std::vector<CatalogGroup>& groups, const Style& style) {
  const std::size_t width = std::min(style.columns, kWidest);
  std::string text;
  for (const CatalogGroup& group : groups) {
    std::string title(group.title);
    std::transform(title.begin(), title.end(), title.begin(), [](char letter) {
      return letter >= 'a' && letter <= 'z' ? static_cast<char>(letter - 32) : letter;
    });
    text += (text.empty() ? "" : "\n") + paragraph("", title + ": " + std::string(group.place), width);
    for (const CatalogEntry& entry : group.entries) text += "\n" + entry_text(group, entry, width, style);
  }
  return text;
}

namespace {

// "Round trips of a request" is a key "round_trips_of_a_request".
std::string key_of(std::string_view name) {
  std::string key(name);
  std::replace(key.begin(), key.end(), ' ', '_');
  return key;
}

Json text_or_null(std::string_view text) { return text.empty() ? Json() : Json(text); }

Json param_json(const CatalogParam& param) {
  return {{"name", param.name},
          {"type", param.type},
          {"form", param.form},
          {"bounds", text_or_null(param.bounds)},
          {"required", param.standard.empty()},
          {"default", text_or_null(param.standard)},
          {"meaning", param.meaning},
          {"source", text_or_null(param.source)}};
}

Json entry_json(const CatalogEntry& entry) {
  Json json = {{"name", entry.name}, {"meaning", entry.meaning}};
  for (const CatalogFact& fact : entry.facts) json[key_of(fact.name)] = fact.text;
  Json& params = json["params"] = Json::array();
  for (const CatalogParam& param : entry.params) params.push_back(param_json(param));
  return json;
}

}  // namespace

Json catalog_json(const std::vector<CatalogGroup>& groups) {
  Json json = {{"schema_version", kSchemaVersion}, {"engine", kEngine}};
  for (const CatalogGroup& group : groups) {
    Json& entries = json[std::string(group.name) + "s"] = Json::array();
    for (const CatalogEntry& entry : group.entries) entries.push_back(entry_json(entry));
  }
  return json;
}

namespace {

constexpr std::string_view kHead = R"(# Reference

This page lists everything that a scenario file can name. `ackboard catalog NAME` prints one entry.
The page is generated by `ackboard catalog --format markdown`; do not edit it.

A *board* is a system design: its components (*parts*) and their links. A *job* is one user request, such as a payment. An *effect* is a
side effect that each job must have exactly once, such as a charge. A *goal* is a bound on a measure, and a *variant* is one version
of the board. [Scenario files](scenarios.md) describes the file format.
)";

// Text that markdown or a table would take for something else. Names in backticks are meant as they are.
std::string escaped(std::string_view text) {
  std::string shown;
  for (const char letter : text) {
    if (std::string_view("\\*<|").find(letter) != std::string_view::npos) shown += '\\';
    shown += letter;
  }
  return shown;
}

std::string code(std::string_view text) { return "`" + std::string(text) + "`"; }

std::string cell(std::string_view text) { return " " + escaped(text) + " |"; }

// A link to the heading with this text. Headings are single words.
std::string heading_link(std::string_view shown, std::string_view heading) {
  std::string anchor(heading);
  for (char& letter : anchor) letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  return "[" + std::string(shown) + "](#" + anchor + ")";
}

std::string param_row(const CatalogParam& param) {
  std::string takes = param.form;
  if (!param.type_form.empty()) {
    takes = param.type;
    if (!param.bounds.empty()) takes += ", " + param.bounds;
    if (!param.endless.empty()) takes += ", or \"" + std::string(param.endless) + '"';
  }
  return "| " + code(param.name) + " |" + cell(takes) +
         cell(param.standard.empty() ? "required" : param.standard) + cell(param.meaning) +
         cell(param.source) + "\n";
}

// Maps each table row that a section has printed to the entry under which it stands.
using PrintedRows = std::map<std::string, std::string_view>;

// A parameter that an earlier entry has in exactly the same form becomes a link to that entry.
std::string params_markdown(const CatalogEntry& entry, PrintedRows& printed) {
  std::string rows;
  std::map<std::string_view, std::string> shared;  // parameter names, by the entry that describes them
  for (const CatalogParam& param : entry.params) {
    const auto [at, is_new] = printed.try_emplace(param_row(param), entry.name);
    if (is_new) {
      rows += at->first;
    } else {
      std::string& names = shared[at->second];
      names += (names.empty() ? "" : ", ") + code(param.name);
    }
  }
  std::string text;
  if (!rows.empty()) {
    text = "\n| Parameter | Type | Default | Meaning | Basis of the default |\n" +
           ("| --- | --- | --- | --- | --- |\n" + rows);
  }
  for (const auto& [other, names] : shared)
    text += "\nAs in " + heading_link(code(other), other) + ": " + names + ".\n";
  return text;
}

std::string entry_section(const CatalogEntry& entry, PrintedRows& printed) {
  std::string text = "\n### " + code(entry.name) + "\n\n" + escaped(entry.meaning) + "\n";
  if (!entry.facts.empty()) text += '\n';
  for (const CatalogFact& fact : entry.facts)
    text += "- " + capitalized(label_of(fact)) + ": " + escaped(fact.text) + "\n";
  return text + params_markdown(entry, printed);
}

// Kinds without parameters fit into one table. A fact that all of them share follows the table.
std::string entries_table(const CatalogGroup& group) {
  std::string head = "\n| Name | Meaning |";
  std::string rule = "\n| --- | --- |";
  std::string common;
  std::vector<std::size_t> columns;
  const std::vector<CatalogFact>& facts = group.entries.front().facts;
  for (std::size_t at = 0; at < facts.size(); ++at) {
    const auto is_same = [&](const CatalogEntry& entry) { return entry.facts[at].text == facts[at].text; };
    if (group.entries.size() > 1 && std::all_of(group.entries.begin(), group.entries.end(), is_same)) {
      common += "\n" + capitalized(label_of(facts[at])) + ": " + escaped(facts[at].text) + ".\n";
      continue;
    }
    columns.push_back(at);
    head += cell(capitalized(label_of(facts[at])));
    rule += " --- |";
  }
  std::string text = head + rule + "\n";
  for (const CatalogEntry& entry : group.entries) {
    text += "| " + code(entry.name) + " |" + cell(entry.meaning);
    for (const std::size_t at : columns) text += cell(entry.facts[at].text);
    text += "\n";
  }
  return text + common;
}

bool has_params(const CatalogGroup& group) {
  return std::any_of(group.entries.begin(), group.entries.end(),
                     [](const CatalogEntry& entry) { return !entry.params.empty(); });
}

std::string group_section(const CatalogGroup& group) {
  std::string text = "\n## " + std::string(group.title) + "\n\nEach entry is " + escaped(group.place) + ".";
  if (!group.introduction.empty()) text += " " + std::string(group.introduction);
  text += '\n';
  if (!has_params(group)) return text + entries_table(group);
  PrintedRows printed;
  for (const CatalogEntry& entry : group.entries) text += entry_section(entry, printed);
  return text;
}

std::string contents_line(const CatalogGroup& group) {
  std::string text = "- " + heading_link(group.title, group.title);
  if (has_params(group) && group.entries.size() > 1) {
    for (const CatalogEntry& entry : group.entries)
      text += (&entry == &group.entries.front() ? ": " : ", ") + heading_link(code(entry.name), entry.name);
  }
  return text + "\n";
}

// How to write a value of each type that the tables name. Empty if they name none.
std::string types_section(const std::vector<CatalogGroup>& groups) {
  std::map<std::string_view, std::string_view> forms;
  for (const CatalogGroup& group : groups) {
    for (const CatalogEntry& entry : group.entries) {
      for (const CatalogParam& param : entry.params) {
        if (!param.type_form.empty()) forms.emplace(param.type, param.type_form);
      }
    }
  }
  if (forms.empty()) return {};
  std::string text = "\n## Types\n\n| Type | Written as |\n| --- | --- |\n";
  for (const auto& [type, form] : forms) text += "|" + cell(type) + cell(form) + "\n";
  return text;
}

}  // namespace

std::string catalog_markdown(const std::vector<CatalogGroup>& groups) {
  std::string contents;
  std::string sections;
  for (const CatalogGroup& group : groups) {
    if (group.entries.empty()) continue;
    contents += contents_line(group);
    sections += group_section(group);
  }
  const std::string types = types_section(groups);
  if (!types.empty()) contents += "- " + heading_link("Types", "Types") + "\n";
  return std::string(kHead) + "\n" + contents + sections + types;
}

}  // namespace ackboard
