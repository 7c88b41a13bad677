// The keys of an EventQueue's later events: a 4-ary heap in which the children of a key share one cache line.
#pragma once

#include <algorithm>
#include <cstddef>
#include <vector>

#include "sim/cache_line_allocator.hpp"
#include "sim/inlining.hpp"

namespace ackboard {

class EventHeap {
 public:
  __extension__ using Key = unsigned __int128;
  // Fills the places after the last key, so that all four children can be compared without counting them.
  static constexpr Key kLast = ~Key{0};

  EventHeap() = default;
  EventHeap(const EventHeap&) = default;
  EventHeap(EventHeap&&) noexcept = default;
  EventHeap& operator=(EventHeap&&) noexcept = default;
  ~EventHeap() = default;
  // A search copies the state for each schedule, and the heap of a small board is usually empty.
  EventHeap& operator=(const EventHeap& other) {
    if (this == &other || (empty() && other.empty())) return *this;
    keys_ = other.keys_;
    end_ = other.end_;
    return *this;
  }

  [[nodiscard]] bool empty() const { return end_ == kRoot; }
  [[nodiscard]] std::size_t size() const { return end_ - kRoot; }
  // Index 0 has the least key. The others are in no order.
  [[nodiscard]] Key operator[](std::size_t at) const { return keys_[kRoot + at]; }

  ACKBOARD_INLINE void push(Key key) {
    if (end_ + 4 >= keys_.size()) grow();
    sift_up(end_++, key);
  }

  // The last key is usually a late one, so the hole moves to the bottom first and the key rises from there.
  // That saves one comparison for each level.
  Key pop() {
    const Key first = keys_[kRoot], last = keys_[--end_];
    keys_[end_] = kLast;
    if (empty()) return first;
    std::size_t at = kRoot;
    for (std::size_t child = first_child(at); child < end_; child = first_child(at)) {
      const std::size_t least = least_child(child);
      keys_[at] = keys_[least];
      at = least;
    }
    sift_up(at, last);
    return first;
  }

  void erase_last() { keys_[--end_] = kLast; }

  template <class Test>
  void erase_if(Test test) {
    const std::size_t end = end_;
    end_ = kRoot;
    for (std::size_t at = kRoot; at < end; ++at) {
      const Key key = keys_[at];
      keys_[at] = kLast;
      if (!test(key)) sift_up(end_++, key);
    }
  }

 private:
  // With the root at 3, the children of i are 4(i - 2) and the three keys after it.
  static constexpr std::size_t kRoot = 3;
  static std::size_t first_child(std::size_t at) { return 4 * (at - 2); }

  [[gnu::noinline]] void grow() { keys_.resize(std::max<std::size_t>(2 * keys_.size(), 16), kLast); }

  // The processor cannot predict the least child, so this uses sums and conditional moves instead of
  // branches.
  [[nodiscard]] ACKBOARD_INLINE std::size_t least_child(std::size_t child) const {
    const Key* const keys = keys_.data();
    const std::size_t left = child + static_cast<std::size_t>(keys[child + 1] < keys[child]);
    const std::size_t right = child + 2 + static_cast<std::size_t>(keys[child + 3] < keys[child + 2]);
    return keys[right] < keys[left] ? right : left;
  }

  ACKBOARD_INLINE void sift_up(std::size_t at, Key key) {
    Key* const keys = keys_.data();
    while (at > kRoot) {
      const std::size_t parent = at / 4 + 2;
      if (keys[parent] <= key) break;
      keys[at] = keys[parent];
      at = parent;
    }
    keys[at] = key;
  }

  std::vector<Key, CacheLineAllocator<Key>> keys_;
  std::size_t end_ = kRoot;
};

}  // namespace ackboard
