// Everything that a scenario can name, gathered from the declarations of the engine into one form, which the
// renderers of `ackboard catalog` share. A kind that is added to its list appears here by itself.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "io/json/json.hpp"
#include "io/text/layout.hpp"
#include "sim/catalog.hpp"

namespace ackboard {

struct CatalogFact {
  std::string_view name;  // "unit"
  std::string text;       // "s"
  // What the text and Markdown formats call the fact. If empty, they use `name`, which is also its JSON key.
  std::string_view label{};
};

std::string label_of(const CatalogFact& fact);

struct CatalogParam {
  std::string_view name;
  std::string_view type;  // "duration"
  std::string form;       // how it is written
  std::string bounds;     // "1 to 100"; empty: none but those of its type
  std::string standard;   // the default, or what holds if it is not set; empty: required
  std::string_view meaning;
  std::string_view source;   // of the default
  std::string type_form;     // how any value of its type is written; empty for a choice
  std::string_view endless;  // the word that it takes for "no limit", if any
};

struct CatalogEntry {
  std::string_view name;
  std::string_view meaning;
  std::vector<CatalogFact> facts;
  std::vector<CatalogParam> params;
};

struct CatalogGroup {
  std::string_view name;   // "part"
  std::string_view title;  // "Parts"
  std::string_view place;  // where in a scenario its names are written
  std::vector<CatalogEntry> entries;
  std::string_view introduction{};  // Markdown that opens its section of the reference
};

std::vector<CatalogGroup> catalog();

std::vector<CatalogParam> catalog_params(std::span<const ParamSpec> specs);

// The groups reduced to the entries of that name; empty if there are none.
std::vector<CatalogGroup> catalog_named(std::string_view name);

// All names, for finding the nearest.
std::vector<std::string_view> catalog_names();

std::string catalog_text(const std::vector<CatalogGroup>& groups, const Style& style);

// {"schema_version": 1, "engine": ..., "parts": [{"name", "meaning", ..., "params": [...]}], "faults": ...,
// ...}
Json catalog_json(const std::vector<CatalogGroup>& groups);

// docs/reference.md.
std::string catalog_markdown(const std::vector<CatalogGroup>& groups);

}  // namespace ackboard
