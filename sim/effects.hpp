// Applies and counts effects: the business changes that each job should cause exactly once.
#pragma once

#include <algorithm>

#include "sim/state_hasher.hpp"

namespace ackboard {

struct BoardStep;
struct Effect;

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

struct UndoRow {                // one for each job and effect
  Time last{};                  // of the last undo or decline
  std::uint32_t cancelled = 0;  // applications
  std::uint32_t surplus = 0;    // undos that had nothing to cancel
  std::uint32_t redone = 0;     // applications after an undo, which are no duplicates
  bool stands = false;
  bool is_declined = false;  // a test of `enough` on this total has failed since it was last applied

  void hash(StateHasher& to) const {
    to.add(stands, is_declined, cancelled > 0, surplus > 0);
    to.add_exact(to.history(last - kStart), cancelled, surplus, redone);
  }
};
static_assert(sizeof(UndoRow) == 24);

// The value of JobRow::missing before any of these effects is applied.
std::uint8_t missing_at_first(const std::vector<Effect>& effects);

// How a job that is not applied has ended.
struct Withdrawal {
  bool is_undone = false, is_declined = false;
  bool is_complete = false;  // one of the two is true, and no required effect stands
  Time at{};
};
Withdrawal withdrawal_of(const Simulation& simulation, JobId job);

// Applies or undoes the effect of `step` at `part`, on behalf of that attempt and delivery. Nothing else
// counts effects.
void apply_effect(Simulation& simulation, const BoardStep& step, PartId part, std::uint32_t attempt,
                  std::uint32_t delivery, EntryId& entry);

}  // namespace ackboard
