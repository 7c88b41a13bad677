// What a value of a scenario may be, in the words of JSON Schema (draft 7). All of it follows from the
// declarations, as reading does. A schema may take more than the reader: bounds of an amount with a unit, and
// whatever depends on the rest of the board, are told by `ackboard check` alone. It never takes less.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "io/json/json.hpp"
#include "io/text/unit_text.hpp"
#include "sim/catalog.hpp"
#include "sim/measure_kind.hpp"

namespace ackboard {

// With a description for people: what it means, how it is written, its bounds and its default.
Json param_schema(const ParamSpec& spec);

// An object of that `kind` with these parameters and no others.
Json kind_schema(std::string_view member, std::string_view kind, std::string_view meaning,
                 std::span<const ParamSpec> specs);

// An object whose `member` decides by which of the definitions "PREFIX_KIND" the rest is judged.
Json chosen_kind_schema(std::string_view member, std::string_view prefix,
                        const std::vector<std::pair<std::string_view, std::string_view>>& names_and_meanings);

// What a goal of that measure may be.
Json goal_schema(const MeasureKind& measure);

// The definitions that param_schema() and goal_schema() refer to.
Json value_definitions();

// Accepts every spelling of the words.
Json spellings_schema(std::span<const std::string_view> words);

// Accepts every spelling of the words, and lists the standard ones so that editors can complete them.
Json choice_schema(std::span<const std::string_view> words);

// {"type": "string", "description": ...}.
Json words_schema(std::string_view description);

// The one that allows all that any of these do; each is named once.
Json any_of(std::vector<Json> schemas);

// "#/definitions/NAME".
Json reference_to(std::string_view name);

// An object that may have only these properties.
Json object_of(std::string_view description, Json properties, Json required);

}  // namespace ackboard
