// The condition `newer`. The effects of a step that it skips are *waived*: they count as applied, but change
// no value and no total. Except for is_waived() and end_waiver(), these functions need Board::tests_newer.
#pragma once

#include <cstdint>

#include "sim/ids.hpp"

namespace ackboard {

class Simulation;
struct Errand;

// Makes `newer` false for the rest of the delivery's attempt.
void note_skipped_write(Simulation& simulation, std::uint32_t delivery);
bool is_newer(Simulation& simulation, std::uint32_t delivery);

// Waives BoardStep::waives of the condition at that place. If its step would have counted only at a commit,
// the waiver waits for commit_waivers().
void waive_step(Simulation& simulation, const Errand& errand, std::size_t place);
void commit_waivers(Simulation& simulation, const Errand& errand);
void roll_back_waivers(Simulation& simulation, const Errand& errand);

bool is_waived(const Simulation& simulation, JobId job, std::size_t effect);
// Also true if the waiver waits for the commit of this errand's transaction.
bool sees_waiver(Simulation& simulation, const Errand& errand, std::uint8_t effect);
// Called when the effect is really applied. Returns whether it was waived, so that this is no duplicate.
bool end_waiver(Simulation& simulation, JobId job, std::size_t effect);

}  // namespace ackboard
