// Some calls happen at most once or at least once, never exactly once, because the handler cannot find out
// whether they took effect: after a crash if the service has no idempotency keys, and after an error if the
// service returns that error for every retry.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"
#include "sim/search/search.hpp"
#include "verdict/repair/remedy.hpp"

namespace ackboard {

struct UncertainCalls {
  std::vector<std::string> effects;
  std::vector<std::string> obstacles;  // a sentence for each service
  // The search injects such a fault, and the goals allow neither a duplicate nor a missing effect.
  bool rule_out_repair = false;
};
UncertainCalls uncertain_calls(const Variant& searched, const SearchOptions& options);

// The effects of the calls to the parts that these changes are about.
std::vector<std::string> effects_at(const Board& board, const std::vector<Remedy>& changes);

// The variant with goals that allow these effects to be missing, or else to be duplicated. The other effects
// keep their goals.
std::optional<Variant> with_relaxed_goals(const Variant& variant, const std::vector<std::string>& effects,
                                          bool allows_missing);

}  // namespace ackboard
