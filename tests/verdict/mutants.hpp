// Breaks a design in one place at a time, to test that the search notices.
#pragma once

#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"

namespace ackboard::testing {

struct Mutant {
  std::string change;    // "worker: swap call charge with ack"
  std::string scenario;  // may have errors
};

// Deletes each step, idempotency key, condition, lock, transaction, compensation and scheduler, and swaps
// each pair of neighbouring steps.
std::vector<Mutant> mutants_of(const Variant& variant);

}  // namespace ackboard::testing
