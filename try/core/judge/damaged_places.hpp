// Turns the damage of a run into places and kinds. Unlike the run's summary, this leaves no place out.
#pragma once

#include "try/core/compare/damage.hpp"

namespace ackboard::trial {

std::set<DamagedPlace> damaged_places(const History& history, const Run& run, const Damages& damages,
                                      const Differences& differences);

std::map<DamagedPlace, Extent> extents_of(const History& history, const Run& run, const Damages& damages,
                                          const Differences& differences);

// Removes the damages and differences that lie only in these places.
void leave_out_damage(const History& history, const Run& run, const std::set<DamagedPlace>& places,
                      Damages& damages, Differences& differences);

// Adds what the checks of progress have found. A run that does not pass then has at least one place.
void complete_damage(const Run& run, const SourceKind& source, TrialRow& row);

// The kind of a place in TrialRow::open_places.
std::string kind_of_doubt(Doubt doubt);

}  // namespace ackboard::trial
