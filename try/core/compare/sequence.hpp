// Compares a run of --sequence with the runs in the listed order, which also show the values that vary.
#pragma once

#include "try/core/compare/standard.hpp"

namespace ackboard::trial {

// Whether a crash, an error or a duplicate hits one of the sequence's messages.
bool is_interrupted_sequence(const Run& run);
// Removes the deviations in columns that may only store the time which a fault gave to the events.
Deviations without_event_times(const History& history, const Run& run, Deviations all);
Deviations sequence_deviations(const History& history, const Run& run);
// The run whose end state or totals this one must have. Returns null for a run that only serves as a sample.
const Run* model_of_sequence(const History& history, const Run& run);
// The tables and columns that differ between two runs in the listed order.
Deviations uneven_in_sequence(const History& history);
// The places in which the record of a superseded message was allowed to be missing, and was.
std::set<std::string> places_without_superseded(const History& history);
// Whether the run in the listed order has anything that can be compared.
bool has_sequence_effect(const History& history, const Run& listed);

}  // namespace ackboard::trial
