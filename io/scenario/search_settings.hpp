// The member "search" of a scenario: the goals, assumptions and expected result of a search.
#pragma once

#include <optional>
#include <span>

#include "io/document/spot.hpp"
#include "io/scenario/scenario.hpp"
#include "sim/catalog.hpp"

namespace ackboard {

// One member of "search": {"assume": ...}.
struct AssumptionSpec {
  ParamSpec param;
  std::optional<Duration> Assumptions::*member = nullptr;
};
std::span<const AssumptionSpec> assumption_specs();

struct SearchSettings {
  Assumptions assume;
  std::optional<VariantHead> expectation;  // only `expect_miss` and `expected_misses` are set
};

// Also validates the goals, which for_search() applies.
SearchSettings read_search_settings(const Spot& search);

}  // namespace ackboard
