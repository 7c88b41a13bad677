// Reads values from a stored JSON report, which may be old or edited. Nothing here throws.
#pragma once

#include <cstdint>
#include <optional>

#include "io/json/json.hpp"

namespace ackboard {

// The member, or null if `object` is no object or lacks it.
const Json& member_of(const Json& object, const char* name);

bool has_element(const Json& list, const Json& value);

// The first element of a list whose member has this value, or nullptr.
const Json* find_by(const Json& list, const char* member, const Json& value);

// The inverse of amount_json().
std::optional<std::int64_t> amount_of_json(Unit unit, const Json& value);

}  // namespace ackboard
