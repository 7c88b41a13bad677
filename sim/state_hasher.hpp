// Collects the fields of a run's state for one of its hashes.
//
// The *state hash* is equal for two runs only if their futures and results are equal; a search merges such
// runs. The *recurrence hash* also ignores the clock and counters that only grow; it detects a run that
// loops. Neither includes trace entries, event queue slots, or values that follow from hashed fields.
//
// The *outcome hash* is the state hash without the past times that only measures of time read. Once all
// faults have hit, two runs with the same outcome hash end with the same outcome for every job. That does not
// hold on a board that reopens_deliveries(), where the age of a settled message can matter again.
//
// The *situation hash* ignores the past, and rounds each future time to a power of two from now. It decides
// no verdict: timed pairs use it to choose where a second fault is worth trying.
//
// Each row declares its fields in a member `hash(StateHasher&)`. An omitted field can cause a false pass, so
// a static_assert on the row's size follows it, and tests/sim/hashed_fields_test.cpp changes every field.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <vector>

#include "sim/ids.hpp"
#include "sim/inlining.hpp"
#include "sim/time.hpp"

namespace ackboard {

class Simulation;
struct DeliveryRow;

// The number of bits of a duration in units of about 8 ms. It is 0 for a negative one.
std::uint64_t magnitude_of(Duration duration);

class StateHasher {
 public:
  enum class Kind : std::uint8_t { state, outcome, recurrence, situation };
  StateHasher(const Simulation& simulation, Kind kind);

  // Adds integers, enums, durations and times to all hashes. A time counts from now.
  template <class... Values>
  ACKBOARD_INLINE void add(Values... values) {
    constexpr std::size_t kBytes = (sizeof(Values) + ...);
    if (static_cast<std::size_t>(end_ - next_) < kBytes) [[unlikely]]
      grow();
    std::byte* next = next_;
    const auto put = [&next](auto value) {
      std::memcpy(next, &value, sizeof(value));
      next += sizeof(value);
    };
    [&put](auto... words) { (put(words), ...); }(word(values)...);
    next_ = next;
  }
  // Leaves values out of the recurrence hash. Use it for what differs between two rounds of the same loop.
  template <class... Values>
  void add_exact(Values... values) {
    if (is_exact()) add(values...);
  }
  // Returns a value that only counts past events, such as a session number, or 0 for the situation hash.
  template <class Value>
  [[nodiscard]] Value history(Value value) const {
    return kind_ == Kind::situation ? Value{} : value;
  }
  // Returns a past time that only a measure or a further fault can read, or 0 for the outcome hash.
  template <class Value>
  [[nodiscard]] Value measured(Value value) const {
    return kind_ == Kind::outcome ? Value{} : value;
  }
  // Add a row of State::deliveries or State::calls, or kNone, by identity. The index only reflects history.
  void add_delivery(std::uint32_t delivery);
  void add_delivery(const DeliveryRow& row);
  void add_call(std::uint32_t call);
  // Adds the deliveries of a batch in their order, with how each will be settled.
  void add_batch(std::uint32_t first);
  // Adds when the lease ends, and its order among the events of that instant.
  void add_lease(const DeliveryRow& delivery);

  [[nodiscard]] bool is_exact() const { return kind_ != Kind::recurrence; }
  [[nodiscard]] Time now() const { return now_; }
  [[nodiscard]] bool limits_tries(PartId broker) const;
  // A client can fall silent: it blocks its connection, or a fault strikes at a set time.
  [[nodiscard]] bool counts_heartbeats() const { return counts_heartbeats_; }
  [[nodiscard]] bool has_tag_keys() const {
    return has_tag_keys_;
  }  // a step uses the delivery tag as its key

 private:
  friend class Simulation;
  template <class Number>
  static Number word(Number number) {
    return number;
  }
  static std::uint64_t word(Duration duration) { return static_cast<std::uint64_t>(duration.count()); }
  [[nodiscard]] std::uint64_t word(Time at) const {
    return kind_ == Kind::situation ? magnitude_of(at - now_) : word(at - now_);
  }

  void grow();

  const Simulation& simulation_;
  std::vector<std::byte>& bytes_;  // reused between hashes; only those before next_ count
  std::byte *next_ = bytes_.data(), *end_ = next_ + bytes_.size();
  Time now_;
  Kind kind_;
  bool has_tag_keys_;
  bool counts_heartbeats_;
};

}  // namespace ackboard
