// Traffic in which two jobs meet at their entity, whenever the file lets them arrive.
#pragma once

#include <vector>

#include "verdict/search/scopes.hpp"

namespace ackboard {

struct RivalScope {
  Scope scope;
  std::uint32_t most_faults = 1;  // 0 if it differs from another scope only in its timing
};

// Returns these scopes, the cheapest first:
//
// - For two producers that share entities, one job of each. Either reaches each step on the entity just
// before
//   the other does.
// - For a debit and a credit, those again with an opening that is not enough for the debit.
// - For each such producer of debits, a burst that no credit covers.
// - For each `fetch`, a second job that arrives just after it. Jobs at once would all fetch the same version.
std::vector<RivalScope> rival_scopes(const Variant& variant, std::uint64_t seed);

}  // namespace ackboard
