// The pending events of a run, in the order (time, sequence of scheduling).
//
// Each event has a key and a slot for its payload. A key packs time, sequence and slot into 128 bits, so one
// comparison orders it.
//
// The few earliest keys are in a sorted array, and the rest in a heap. Most events schedule a successor that
// comes before all timers, so most events never enter the heap. The array has no cancelled event, and is
// only empty if the heap is. In a crowded queue, events with one delay wait behind each other in lanes
// (event_lanes.hpp), and only the first of a lane has its key in the array or the heap.
//
// Ties: at one instant, what was scheduled first happens first. A sequence number can be reserved ahead, for
// events that are known now but put into the queue later (arrivals, leases).
//
// Limits: 2^24 events pending at once and 2^40 scheduled in a run, far above the limit of events of any run.
// Times must not be negative. No allocation once the queue has been as large as it gets.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "sim/event_heap.hpp"
#include "sim/event_lanes.hpp"
#include "sim/inlining.hpp"
#include "sim/time.hpp"

namespace ackboard {

template <class Payload>
class EventQueue {
 public:
  using Slot = EventLanes::Slot;
  static constexpr Slot kNoSlot = EventLanes::kNoSlot;

  struct Taken {
    Time at;
    Payload payload;
  };

  void clear() {
    heap_.erase_if([](Key) { return true; });
    lanes_ = {};
    slots_.clear();
    taken_at_ = 0;
    first_free_ = kNoSlot;
    near_size_ = 0;
    cancelled_ = 0;
    next_sequence_ = 0;
  }

  // Reserves `count` sequence numbers and returns the first of them.
  std::uint64_t reserve_sequence(std::uint64_t count = 1) {
    const std::uint64_t first = next_sequence_;
    next_sequence_ += count;
    return first;
  }

  ACKBOARD_INLINE Slot push(Time at, const Payload& payload) { return push(at, reserve_sequence(), payload); }

  // Inlining writes the payload's fields straight into the slot. A copy from the stack would wait for them.
  ACKBOARD_INLINE Slot push(Time at, std::uint64_t sequence, const Payload& payload) {
    if (first_free_ == kNoSlot) [[unlikely]]
      add_slot();
    const Slot slot = first_free_;
    SlotRow& row = slots_[slot];
    first_free_ = row.next_free;
    row.payload = payload;
    const std::uint64_t order = (sequence << kSlotBits) | slot;
    if (bits_of(at) < times_[near_size_] && near_size_ < kMostNear) [[likely]] {
      set_near(++near_size_, bits_of(at), order);
    } else {
      insert_or_follow(bits_of(at), order);
    }
    return slot;
  }

  // The event will not happen. `slot` must be pending; its number is used again afterwards.
  [[gnu::noinline]] void cancel(Slot slot) {
    if (lanes_.has(slot)) {
      const bool has_key = lanes_[slot].leader == kNoSlot;
      leave_lane(slot);
      if (!has_key) return release_slot(slot);
    }
    if (slots_[slot].next_free == kInHeap) {
      slots_[slot].next_free = kCancelled;
      // Most timeouts are cancelled long before they are due, and would otherwise fill the heap.
      ++cancelled_;
      if (release_if_cancelled(heap_[heap_.size() - 1])) heap_.erase_last();
      if (2 * cancelled_ > heap_.size() + kMostNear) drop_cancelled();
      return;
    }
    std::uint64_t time = times_[near_size_], order = orders_[near_size_];
    for (std::size_t at = near_size_ - 1; slot_of(order) != slot && at > 0; --at) {
      std::swap(time, times_[at]);
      std::swap(order, orders_[at]);
    }
    shorten_near(slot);
  }

  // How many events will still happen.
  [[nodiscard]] std::size_t live() const {
    return near_size_ + heap_.size() + lanes_.followers() - cancelled_;
  }
  [[nodiscard]] bool empty() const { return near_size_ == 0; }

  // Whether an event is pending before (at, sequence).
  [[nodiscard]] bool has_before(Time at, std::uint64_t sequence) const {
    return near_key(near_size_) < make_key(bits_of(at), sequence << kSlotBits);
  }
  // Whether an event is pending at `at` or earlier.
  [[nodiscard]] bool has_until(Time at) const { return times_[near_size_] <= bits_of(at); }

  // These return the first event that will happen. Precondition: not empty().
  [[nodiscard]] Time next_time() const { return time_of(near_key(near_size_)); }
  [[nodiscard]] const Payload& next() const { return slots_[slot_of(orders_[near_size_])].payload; }
  // Also removes the event. The next push() reuses its slot.
  ACKBOARD_INLINE Taken take() {
    const Taken taken{next_time(), next()};
    const Slot slot = slot_of(orders_[near_size_]);
    taken_at_ = times_[near_size_];
    lanes_.has(slot) ? take_from_lane(slot) : shorten_near(slot);
    return taken;
  }

  // The pending events as (time, sequence, payload), unordered. For hashing a state and for tests.
  template <class Visit>
  void for_each(Visit visit) const {
    for (std::size_t at = 0; at < near_size_ + heap_.size(); ++at) {
      const Key key = at < near_size_ ? near_key(near_size_ - at) : heap_[at - near_size_];
      const SlotRow& row = slots_[slot_of(key)];
      if (row.next_free != kCancelled) visit(time_of(key), sequence_of(key), row.payload);
      if (!lanes_.has(slot_of(key))) continue;
      for (Slot next = lanes_[slot_of(key)].follower; next != kNoSlot; next = lanes_[next].follower) {
        const Key own = make_key(lanes_[next].time, lanes_[next].order);
        visit(time_of(own), sequence_of(own), slots_[next].payload);
      }
    }
  }

 private:
  using Key = EventHeap::Key;  // time 64, sequence 40, slot 24 bits; the last two are its *order*
  struct SlotRow {
    Payload payload{};
    Slot next_free = kNoSlot;  // kInHeap or kCancelled while its key is in the heap
  };
  static constexpr Slot kInHeap = kNoSlot - 1, kCancelled = kNoSlot - 2;
  static constexpr std::size_t kMostNear = 22;
  static constexpr std::size_t kFewestForLanes = 16;  // fewer events are sorted faster in the array
  static constexpr std::size_t kSoon = 2;
  static constexpr unsigned kSlotBits = 24;

  static std::uint64_t bits_of(Time at) { return static_cast<std::uint64_t>(at.time_since_epoch().count()); }
  static Key make_key(std::uint64_t time, std::uint64_t order) { return (Key{time} << 64U) | order; }
  static Time time_of(Key key) { return Time{Duration{static_cast<std::int64_t>(key >> 64U)}}; }
  static std::uint64_t sequence_of(Key key) { return static_cast<std::uint64_t>(key) >> kSlotBits; }
  static Slot slot_of(Key key) { return static_cast<Slot>(key) & ((Slot{1} << kSlotBits) - 1); }

  [[nodiscard]] Key near_key(std::size_t at) const { return make_key(times_[at], orders_[at]); }
  void set_near(std::size_t at, std::uint64_t time, std::uint64_t order) {
    times_[at] = time;
    orders_[at] = order;
  }

  [[gnu::noinline]] void add_slot() {
    first_free_ = static_cast<Slot>(slots_.size());
    slots_.emplace_back();
  }

  ACKBOARD_INLINE void release_slot(Slot slot) { slots_[slot].next_free = std::exchange(first_free_, slot); }

  [[gnu::noinline]] void insert_or_follow(std::uint64_t time, std::uint64_t order) {
    // An event that is soon due is sorted in a few steps.
    const bool is_soon = near_size_ > kSoon && time < times_[near_size_ - kSoon];
    const bool is_crowded = near_size_ + lanes_.followers() >= kFewestForLanes || !heap_.empty();
    if (is_soon || !is_crowded || !lanes_.add(slot_of(order), time, order, taken_at_)) insert(time, order);
  }

  ACKBOARD_INLINE void leave_lane(Slot slot) {
    if (const Slot first = lanes_.remove(slot); first != kNoSlot)
      insert(lanes_[first].time, lanes_[first].order);
  }

  [[gnu::noinline]] void take_from_lane(Slot slot) {
    --near_size_;
    leave_lane(slot);
    if (near_size_ == 0) refill_near();
    release_slot(slot);
  }

  ACKBOARD_INLINE void insert(std::uint64_t time, std::uint64_t order) {
    if (!heap_.empty() && make_key(time, order) > heap_[0]) return push_to_heap(make_key(time, order));
    std::size_t at = near_size_;
    for (; times_[at] < time || (times_[at] == time && orders_[at] < order); --at)
      set_near(at + 1, times_[at], orders_[at]);
    set_near(at + 1, time, order);
    if (++near_size_ > kMostNear) spill();
  }

  [[gnu::noinline]] void spill() {
    push_to_heap(near_key(1));
    for (std::size_t at = 1; at <= kMostNear; ++at) set_near(at, times_[at + 1], orders_[at + 1]);
    --near_size_;
  }

  [[gnu::noinline]] void push_to_heap(Key key) {
    slots_[slot_of(key)].next_free = kInHeap;
    heap_.push(key);
  }

  ACKBOARD_INLINE void shorten_near(Slot freed) {
    if (--near_size_ == 0 && !heap_.empty()) [[unlikely]]
      refill_near();
    release_slot(freed);
  }

  [[gnu::noinline]] void refill_near() {
    while (!heap_.empty()) {
      const Key key = heap_.pop();
      if (release_if_cancelled(key)) continue;
      slots_[slot_of(key)].next_free = kNoSlot;
      return set_near(++near_size_, bits_of(time_of(key)), static_cast<std::uint64_t>(key));
    }
  }

  bool release_if_cancelled(Key key) {
    if (slots_[slot_of(key)].next_free != kCancelled) return false;
    release_slot(slot_of(key));
    --cancelled_;
    return true;
  }

  [[gnu::noinline]] void drop_cancelled() {
    heap_.erase_if([this](Key key) { return release_if_cancelled(key); });
  }

  // The halves of the earliest keys, from index 1, the latest first. Index 0 is later than any event.
  std::array<std::uint64_t, kMostNear + 2> times_{UINT64_MAX}, orders_{};
  std::size_t near_size_ = 0;
  EventHeap heap_;
  EventLanes lanes_;
  std::uint64_t taken_at_ = 0;  // the time of the last event, from which a delay counts
  std::vector<SlotRow> slots_;
  Slot first_free_ = kNoSlot;
  std::size_t cancelled_ = 0;  // keys that are still in the heap
  std::uint64_t next_sequence_ = 0;
};

}  // namespace ackboard
