// Judges a run with events of other types. It fails only if two types repeat one effect, or if an earlier
// type prevents an effect that the contract lists.
#pragma once

#include <memory>

#include "try/core/compare/damage.hpp"

namespace ackboard::trial {

// Adds the effects that an earlier event of another type has prevented: as damage if the contract lists them,
// and otherwise as assumptions.
void add_prevented_effects(const History& history, const Run& run, Damages& damages);
void assume_prevented_effects(const History& history, const TrialAnswer& answer,
                              TrialAssumptions& assumptions);

// The entry for "Not tested", or an empty string.
std::string gap_in_other_types(const History& history, const Run& run, const TrialRow& row);

}  // namespace ackboard::trial
