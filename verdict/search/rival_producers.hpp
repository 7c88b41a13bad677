// Traffic in which the jobs of different producers meet at a shared entity, whenever the file lets them
// arrive.
#pragma once

#include <vector>

#include "verdict/search/scopes.hpp"

namespace ackboard {

struct RivalScope {
  Scope scope;
  bool needs_faults = true;  // otherwise it differs from another scope only in its timing
};

// For each two producers that share entities: one job of each, timed so that either reaches each step on the
// entity just before the other. For each producer of debits: a burst that no credit covers.
std::vector<RivalScope> scopes_of_rival_producers(const Variant& variant, std::uint64_t seed);

}  // namespace ackboard
