// Open values: parameters of a part that a scenario writes as "open", because nobody has stated them yet.
// The board uses their defaults in their place, so a variant that has one can neither pass nor fail.
#pragma once

#include <string_view>

#include "io/scenario/scenario.hpp"
#include "sim/param.hpp"

namespace ackboard {

inline constexpr std::string_view kOpenValue = "open";

// False for a required parameter, which has no default, and for one that takes a name, which may be "open".
bool can_be_open(const ParamSpec& spec);

// Whether `part`, the object of a part in a document, leaves this parameter open.
bool is_left_open(const Node& part, const ParamSpec& spec);

// The object of a part of that kind without its open values.
Node without_open_values(const Node& part, const PartKind& kind);

// Whether the variant's document has an open value.
bool has_open_values(const Variant& variant);

// If the variant's document has open values, replaces its goals and expectations with ones that every run
// meets, and its doubts with one that says what to state.
void suspend_if_open(Variant& variant);

}  // namespace ackboard
