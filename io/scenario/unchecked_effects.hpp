// Which effects the goals of a variant cannot see.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "io/scenario/scenario.hpp"

namespace ackboard {

// The effects that a job could lack without violating any goal.
std::vector<std::string_view> unchecked_effects(const Variant& variant);

// A doubt for each goal on the lost writes of an effect that can never count as lost.
std::vector<std::string> doubts_about_blind_goals(const Variant& variant);

// On a board without outcomes, the effects that only a recovery applies and that exclude no other effect.
// Nothing notices a job that has both such an effect and the ordinary ones.
std::vector<std::string_view> unconstrained_effects(const Board& board);
// Says so, as the end of a sentence that names "outcomes". Empty if there is no such effect.
std::string unconstrained_effects_words(const Board& board);

}  // namespace ackboard
