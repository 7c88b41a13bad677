// An untimed model of one payment and two workers, which explores every interleaving of their steps.
//
// It shares no code with the engine, so the tests can use it as a second opinion on the search. Each step is
// atomic. The broker redelivers without limit, and a failed handler rolls back and requeues its delivery.
#pragma once

#include <cstdint>
#include <vector>

namespace ackboard::untimed {

enum class Step : std::uint8_t { begin, check, record, effect, call, commit, ack };

// A run has at most one fault.
enum class Trouble : std::uint8_t {
  repeat,      // the payment is published again, at any time
  crash,       // a worker dies between two steps, or while its commit is on the way
  disconnect,  // the broker requeues a worker's delivery, and the handler works on
  fail,        // a step throws instead of running
};

struct Design {
  std::vector<Step> steps;
  bool has_unique_key = true;
  bool is_serializable = false;
  bool provider_has_keys = true;
};

struct Harm {
  bool duplicate = false, lost_write = false;
};

// The harm that some interleaving does. Precondition: the steps include `ack`, and none occurs twice.
Harm explore(const Design& design, Trouble trouble);

}  // namespace ackboard::untimed
