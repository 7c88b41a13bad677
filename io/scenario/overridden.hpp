// Finds the values of a scenario file that a variant replaces or removes.
#pragma once

#include <string_view>
#include <vector>

#include "io/scenario/scenario.hpp"

namespace ackboard {

// Returns the places of the members' names, in the order of the file. `variant` was read from `text`.
std::vector<Place> overridden_members(std::string_view text, const Variant& variant);

}  // namespace ackboard
