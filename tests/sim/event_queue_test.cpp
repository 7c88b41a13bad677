// The queue of events against a sorted set: at one instant, what was scheduled first happens first.
#include "sim/event_queue.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>
#include <vector>

#include "tests/support/catch.hpp"
#include "tests/support/dice.hpp"

namespace ackboard::event_queue_test {
namespace {

using Queue = EventQueue<std::uint64_t>;
using Pending = std::pair<Time, std::uint64_t>;  // time, sequence

Time at(std::int64_t nanoseconds) { return kStart + Duration{nanoseconds}; }

// A queue and what it should hold. Each payload says what its event is, so mixed-up payloads show.
class Pair {
 public:
  explicit Pair(std::uint64_t seed, std::vector<std::int64_t> delays = {})
      : dice_(seed), delays_(std::move(delays)) {}

  void push() {
    const Time when = some_time();
    const Queue::Slot slot = queue_.push(when, ++payloads_);
    pending_[{when, next_sequence_++}] = {slot, payloads_};
  }

  void reserve() {
    const std::uint64_t count = 1 + dice_.below(3);
    const std::uint64_t first = queue_.reserve_sequence(count);
    REQUIRE(first == next_sequence_);
    for (std::uint64_t i = 0; i < count; ++i) reserved_.push_back(next_sequence_++);
  }

  // In any order, long after the sequence was reserved.
  void push_reserved() {
    if (reserved_.empty()) return push();
    const std::size_t chosen = dice_.below(reserved_.size());
    const std::uint64_t sequence = reserved_[chosen];
    reserved_.erase(reserved_.begin() + static_cast<std::ptrdiff_t>(chosen));
    const Time when = some_time();
    const Queue::Slot slot = queue_.push(when, sequence, ++payloads_);
    pending_[{when, sequence}] = {slot, payloads_};
  }

  void cancel() {
    if (pending_.empty()) return;
    auto chosen = pending_.begin();
    std::advance(chosen, static_cast<std::ptrdiff_t>(dice_.below(pending_.size())));
    queue_.cancel(chosen->second.first);
    pending_.erase(chosen);
  }

  void take() {
    if (pending_.empty()) return;
    if (dice_.one_in(2)) REQUIRE(queue_.next_time() == pending_.begin()->first.first);
    const auto taken = queue_.take();
    REQUIRE(taken.at == pending_.begin()->first.first);
    REQUIRE(taken.payload == pending_.begin()->second.second);
    now_ = taken.at;
    pending_.erase(pending_.begin());
  }

  void clear() {
    queue_.clear();
    pending_.clear();
    reserved_.clear();
    next_sequence_ = 0;
    now_ = kStart;
  }

  void check() {
    REQUIRE(queue_.live() == pending_.size());
    REQUIRE(queue_.empty() == pending_.empty());
    if (pending_.empty()) return;
    const auto [when, sequence] = pending_.begin()->first;
    REQUIRE(queue_.has_until(when));
    REQUIRE_FALSE(queue_.has_before(when, sequence));
    REQUIRE(queue_.has_before(when, sequence + 1));
    REQUIRE(queue_.has_before(when + 1ns, 0));
  }

  void check_each() {
    std::vector<std::tuple<Time, std::uint64_t, std::uint64_t>> seen, wanted;
    queue_.for_each([&](Time when, std::uint64_t sequence, std::uint64_t payload) {
      seen.emplace_back(when, sequence, payload);
    });
    for (const auto& [key, value] : pending_) wanted.emplace_back(key.first, key.second, value.second);
    std::sort(seen.begin(), seen.end());
    REQUIRE(seen == wanted);
  }

  void random_step() {
    const std::uint64_t roll = dice_.below(20);
    if (roll < 7) {
      push();
    } else if (roll < 8) {
      reserve();
    } else if (roll < 10) {
      push_reserved();
    } else if (roll < 12) {
      cancel();
    } else {
      take();
    }
  }

  void drain() {
    while (!pending_.empty()) {
      take();
      check();
    }
  }

  [[nodiscard]] bool is_large() const { return pending_.size() > 300; }

 private:
  // Few different times, so that most events tie; now and then one far away.
  Time some_time() {
    if (!delays_.empty()) return now_ + Duration{delays_[dice_.below(delays_.size())]};
    if (dice_.one_in(50)) return std::max(now_, kStart + kLongestDuration);
    return now_ + Duration{static_cast<std::int64_t>(dice_.below(4))};
  }

  Dice dice_;
  std::vector<std::int64_t> delays_;  // empty: see some_time()
  Queue queue_;
  std::map<Pending, std::pair<Queue::Slot, std::uint64_t>> pending_;
  std::vector<std::uint64_t> reserved_;
  std::uint64_t next_sequence_ = 0, payloads_ = 0;
  Time now_ = kStart;
};

}  // namespace

TEST_CASE("the queue gives events by time and then in the order of scheduling") {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    CAPTURE(seed);
    Pair pair(seed);
    for (int step = 0; step < 4000; ++step) {
      pair.random_step();
      pair.check();
      if (pair.is_large() || step % 500 == 0) {
        pair.check_each();
        pair.drain();
      }
    }
    pair.drain();
  }
}

TEST_CASE("each step of a random script leaves exactly the pending events to see") {
  for (std::uint64_t seed = 100; seed < 200; ++seed) {
    CAPTURE(seed);
    Pair pair(seed);
    for (int step = 0; step < 200; ++step) {
      pair.random_step();
      pair.check_each();
    }
  }
}

TEST_CASE("dropping the cancelled events keeps the pending ones and their order") {
  Pair pair(3);
  for (int round = 0; round < 50; ++round) {
    for (int step = 0; step < 200; ++step) pair.push();
    for (int step = 0; step < 170; ++step) pair.cancel();
    if (round % 2 == 0) pair.take();
    pair.check_each();
    for (int step = 0; step < 40; ++step) pair.random_step();
    pair.drain();
  }
}

TEST_CASE("timeouts that are cancelled long before they are due do not pile up") {
  Queue queue;
  for (int event = 0; event < 40; ++event) queue.push(at(event), 0);
  Queue::Slot timeout = queue.push(at(100), 0), highest = 0;
  for (int round = 0; round < 10'000; ++round) {
    queue.cancel(std::exchange(timeout, queue.push(at(100 + round), 0)));
    highest = std::max(highest, timeout);
  }
  CHECK(queue.live() == 41);
  CHECK(highest < 100);
}

TEST_CASE("events with a few fixed delays keep their order in a crowded queue, also if some are cancelled") {
  for (std::uint64_t seed = 0; seed < 10; ++seed) {
    CAPTURE(seed);
    // The last two delays have the same low 32 bits.
    Pair pair(seed, {0, 500, 10'000, 150'000, 150'000 + (std::int64_t{1} << 32U)});
    for (int step = 0; step < 100; ++step) pair.push();
    for (int step = 0; step < 2000; ++step) {
      pair.random_step();
      pair.check();
      if (step % 50 == 0) pair.check_each();
    }
    Pair copy = pair;
    copy.drain();
    pair.drain();
  }
}

TEST_CASE("a lane opens for the second pending event of a delay, and the third follows it") {
  EventLanes lanes;
  CHECK_FALSE(lanes.add(0, 100, 0, 0));
  CHECK_FALSE(lanes.has(0));
  CHECK_FALSE(lanes.add(1, 101, 1, 1));
  CHECK(lanes.add(2, 102, 2, 2));
  CHECK(lanes.add(3, 103, 3, 3));
  CHECK(lanes.followers() == 2);
  CHECK(lanes.remove(2) == EventLanes::kNoSlot);
  CHECK(lanes.remove(1) == 3);
  CHECK(lanes.followers() == 0);
}

TEST_CASE("a cleared queue starts again with sequence zero") {
  Pair pair(7);
  for (int round = 0; round < 50; ++round) {
    for (int step = 0; step < 100; ++step) pair.random_step();
    pair.clear();
    pair.check();
    pair.check_each();
  }
  Queue queue;
  queue.push(at(5), 1);
  queue.clear();
  REQUIRE(queue.reserve_sequence() == 0);
}

TEST_CASE("a copy of the queue goes on as the queue does") {
  for (std::uint64_t seed = 0; seed < 50; ++seed) {
    CAPTURE(seed);
    Pair original(seed);
    for (std::uint64_t step = 0; step < 100 + seed; ++step) original.random_step();
    Pair copy = original;  // with its dice, so both go through the same script
    for (int step = 0; step < 200; ++step) copy.random_step();
    copy.drain();
    for (int step = 0; step < 200; ++step) original.random_step();
    original.check_each();
    original.drain();
  }
}

}  // namespace ackboard::event_queue_test
