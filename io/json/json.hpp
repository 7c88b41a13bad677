// JSON as commands write it.
#pragma once

#include <cstdint>
#include <iosfwd>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "io/text/layout.hpp"
#include "sim/measure_kind.hpp"
#include "sim/time.hpp"

namespace ackboard {

struct Node;

// Members stay in the order in which they were added: output must read well, and be the same everywhere.
using Json = nlohmann::ordered_json;

// The name and version of the engine, as reports state them.
extern const char* const kEngine;

// Of the JSON that commands write. It rises when something is renamed, removed or changes its meaning.
inline constexpr int kSchemaVersion = 2;

// Indented, with a line break at the end. Bytes that are no UTF-8 become U+FFFD, so that the output is always
// valid, and no character in it steers a terminal.
void write_json(std::ostream& out, const Json& document);

std::string json_text(const Json& document);

// Use these two instead of Json::dump() and Json::parse(), which take seconds to compile in each unit.
// The line has no line break at its end. The result of parsing is_discarded() if the text is not JSON.
std::string json_line(const Json& document, bool only_ascii = false);
Json parsed_json(std::string_view text, bool allows_comments = false);

// One file gives a document, several an array of them.
void write_json_of_files(std::ostream& out, const std::vector<Json>& documents, std::size_t files);

// An amount of a measure as JSON: times in seconds, ratios as fractions, money in USD, rates a second, truth
// as a boolean, and null for a value that does not exist.
Json amount_json(Unit unit, std::optional<std::int64_t> amount);

// How many of the engine's integer units make up one unit of amount_json().
double parts_of_unit(Unit unit);

// What the number counts: "s", "USD", "effects", ...
std::string_view unit_name(const MeasureKind& measure);

// In seconds; null if there is no duration, or if it is endless.
Json duration_json(std::optional<Duration> duration);

template <class Value>
Json value_or_null(const std::optional<Value>& value) {
  return value ? Json(*value) : Json();
}
inline Json text_or_null(const std::string& text) { return text.empty() ? Json() : Json(text); }

// The value of a document, without its places.
Json json_of(const Node& node);

}  // namespace ackboard
