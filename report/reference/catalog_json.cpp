// The catalog for programs.
#include <algorithm>

#include "io/text/older_names.hpp"
#include "report/reference/catalog.hpp"

namespace ackboard {
namespace {

// "Round trips of a request" is a key "round_trips_of_a_request".
std::string key_of(std::string_view name) {
  std::string key(name);
  std::replace(key.begin(), key.end(), ' ', '_');
  return key;
}

Json text_or_null(std::string_view text) { return text.empty() ? Json() : Json(text); }

Json param_json(const CatalogParam& param, NameScope scope) {
  return {{"name", report_name(param.name, scope)},
          {"type", param.type},
          {"form", param.form},
          {"bounds", text_or_null(param.bounds)},
          {"required", param.standard.empty()},
          {"default", text_or_null(report_name(param.standard, NameScope::word))},
          {"meaning", param.meaning},
          {"source", text_or_null(param.source)}};
}

Json entry_json(const CatalogEntry& entry) {
  const std::string name = report_name(report_name(entry.name, NameScope::word), NameScope::measure);
  Json json = {{"name", name}, {"meaning", entry.meaning}};
  if (entry.name == "producer") json["alias"] = "write this kind as `producer`";
  if (entry.name == "worker") json["alias"] = "write `workers` as `concurrency`";
  for (const CatalogFact& fact : entry.facts) json[key_of(fact.name)] = fact.text;
  Json& params = json["params"] = Json::array();
  for (const CatalogParam& param : entry.params)
    params.push_back(param_json(param, scope_of_part(entry.name)));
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

}  // namespace ackboard
