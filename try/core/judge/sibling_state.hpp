// Judges a run with events of other types. It fails only if two types repeat one effect, or if an earlier
// type prevents an effect that the contract lists.
#pragma once

#include <memory>

#include "try/core/compare/end_state.hpp"

namespace ackboard::trial {

// `usual` judges the run as if it had only ordinary events.
std::unique_ptr<EndState> sibling_state(const History& history, const Run& run,
                                        std::unique_ptr<EndState> usual);
// States the effects that an earlier event of another type has prevented, and that no contract lists.
void note_prevented_effects(const History& history, TrialAnswer& answer);
// The entry for "Not tested", or an empty string.
std::string gap_in_other_types(const History& history, const Run& run, const TrialRow& row);

}  // namespace ackboard::trial
