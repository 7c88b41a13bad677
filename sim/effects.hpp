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
    to.add_exact(to.measured(first), effects);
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

  // The recovery subscriber that last changed `stands`. It is only kept on a board with obligations.
  static constexpr SubscriberId kUnscheduled{0xFF};
  SubscriberId changed_by = kUnscheduled;

  void hash(StateHasher& to) const {
    to.add(stands, is_declined, cancelled > 0, surplus > 0, changed_by);
    to.add_exact(to.history(last - kStart), cancelled, surplus, redone);
  }
};
static_assert(sizeof(UndoRow) == 24);

// The value of JobRow::missing before any of these effects is applied.
std::uint8_t missing_at_first(const std::vector<Effect>& effects);

// Applies or undoes the effect of `step` at `part`, on behalf of that attempt and delivery.
void apply_effect(Simulation& simulation, const BoardStep& step, PartId part, std::uint32_t attempt,
                  std::uint32_t delivery, EntryId& entry);

// Counts a `set` effect of the message's job, because another job's write covers it. Precondition: the job
// has never had that effect.
void count_as_applied(Simulation& simulation, MessageId message, std::uint8_t effect, EntryId cause);

}  // namespace ackboard
