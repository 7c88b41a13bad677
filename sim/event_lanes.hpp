// Events that are scheduled with one delay come in order, so they need no sorting among themselves. A *lane*
// is a list of such events, linked through their slots in the EventQueue, which sorts only the first of each
// lane.
//
// Any sorted list is a valid lane. The delay only suggests one, so it never decides the order of two events.
#pragma once

#include <cassert>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "sim/inlining.hpp"
#include "sim/row_tables.hpp"

namespace ackboard {

class EventLanes {
 public:
  using Slot = std::uint32_t;
  static constexpr Slot kNoSlot = 0xFFFFFFFF;

  struct Member {
    std::uint64_t time = 0, order = 0;  // the halves of its key
    Slot leader = kNoSlot;              // kNoSlot for the first of a lane
    Slot follower = kOutside;           // kNoSlot for the last of a lane
  };

  [[nodiscard]] bool has(Slot slot) const {
    return slot < member_rows_ && members_[slot].follower != kOutside;
  }
  // Precondition: has(slot).
  [[nodiscard]] const Member& operator[](Slot slot) const { return members_[slot]; }
  // The number of events that are not the first of their lane.
  [[nodiscard]] std::size_t followers() const { return followers_; }

  // Returns true if the event now follows another one. Otherwise the caller must sort it. A lane only opens
  // for a delay that a pending event has too, so random delays and single timers stay outside.
  ACKBOARD_INLINE bool add(Slot slot, std::uint64_t time, std::uint64_t order, std::uint64_t now) {
    if (slot >= member_rows_) [[unlikely]]
      grow(slot);
    const std::uint64_t delay = time - now;
    Hint& hint = hints_[static_cast<std::size_t>(delay * 0x9E3779B97F4A7C15U >> (64 - kHintBits))];
    const Hint before = std::exchange(hint, {time, static_cast<std::uint32_t>(delay), slot});
    if (before.delay != hint.delay || before.time <= now) return false;
    Member& last = members_[before.last];
    const bool follows =
        last.follower == kNoSlot && (last.time < time || (last.time == time && last.order < order));
    members_[slot] = {time, order, follows ? before.last : kNoSlot, kNoSlot};
    if (!follows) return false;
    last.follower = slot;
    ++followers_;
    return true;
  }

  // Returns the event that has become the first of the lane, or kNoSlot. The caller must sort that event.
  ACKBOARD_INLINE Slot remove(Slot slot) {
    assert(has(slot));
    const Slot leader = members_[slot].leader, follower = std::exchange(members_[slot].follower, kOutside);
    if (leader == kNoSlot && follower == kNoSlot) return kNoSlot;
    --followers_;
    if (follower != kNoSlot) members_[follower].leader = leader;
    if (leader == kNoSlot) return follower;
    members_[leader].follower = follower;
    return kNoSlot;
  }

 private:
  static constexpr Slot kOutside = kNoSlot - 1;
  static constexpr unsigned kHintBits = 5;

  // The latest event with some delay. It may have been taken or cancelled, and its slot used again.
  struct Hint {
    std::uint64_t time = 0;
    std::uint32_t delay = 0;  // the low bits
    Slot last = 0;
  };

  [[gnu::noinline]] void grow(Slot slot) {
    hints_.resize(std::size_t{1} << kHintBits);
    member_rows_ = slot + 1;
    members_.resize(member_rows_);
  }

  // Both stay empty in a run with few pending events, whose state a search copies most often.
  RowVector<Member> members_;  // by slot
  RowVector<Hint> hints_;      // by a hash of the delay
  Slot member_rows_ = 0;       // members_.size(), which takes a division
  std::uint32_t followers_ = 0;
};

}  // namespace ackboard
