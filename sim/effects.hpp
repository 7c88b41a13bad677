// Applies and counts effects: the business changes that each job should cause exactly once.
#pragma once

#include <algorithm>

#include "sim/state_hasher.hpp"

namespace ackboard {

struct BoardStep;

struct EffectRow {  // one for each job and effect
  Time first{};
  EntryId entry = kNoEntry;
  std::uint32_t effects = 0;
  void hash(StateHasher& to) const {
    to.add(std::min(effects, 2U));  // after the first duplicate, another changes no verdict
    to.add_exact(first, effects);
  }
};
static_assert(sizeof(EffectRow) == 16);

// Applies the effect of `step` at `part`, on behalf of that attempt and delivery. Nothing else counts
// effects.
void apply_effect(Simulation& simulation, const BoardStep& step, PartId part, std::uint32_t attempt,
                  std::uint32_t delivery, EntryId& entry);

}  // namespace ackboard
