// Puts any kind of event into a recorded run, including a kind that no scenario produces yet.
#pragma once

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <span>

#include "io/scenario/scenario.hpp"
#include "sim/entry.hpp"
#include "tests/support/catch.hpp"

namespace ackboard {

// One job without faults.
inline Variant one_job_variant() {
  const auto read = read_scenario(R"({
    "version": 1, "name": "one-job",
    "board": {"users": {"kind": "users", "jobs": 1, "arrivals": "at once"},
              "broker": {"kind": "broker"},
              "payments": {"kind": "payment_provider"}},
    "links": [{"from": "users", "to": "broker", "protocol": "amqp"},
              {"from": "broker", "to": "payments", "protocol": "amqp"}],
    "goals": {"duplicates": "none"}
  })",
                                  {});
  REQUIRE(read);
  return read->variants.front();
}

// Returns the first event of this kind in a run of one_job_variant(). If there is none, the last event,
// in which the broker receives the acknowledgment, becomes one.
inline EntryId plant_event(std::span<const Entry> trace, What what) {
  const auto found =
      std::find_if(trace.begin(), trace.end(), [what](const Entry& entry) { return entry.what == what; });
  if (found != trace.end()) return EntryId{static_cast<std::uint32_t>(found - trace.begin() + 1)};
  REQUIRE(trace.back().what == What::settled);
  const_cast<Entry&>(trace.back()).what = what;  // a recording gives only read access to its trace
  return EntryId{static_cast<std::uint32_t>(trace.size())};
}

inline bool is_one_of(What what, std::initializer_list<What> list) {
  return std::find(list.begin(), list.end(), what) != list.end();
}

}  // namespace ackboard
