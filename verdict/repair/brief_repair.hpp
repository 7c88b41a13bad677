// The repair search of `ackboard fix` within a budget of simulated events. All other advice comes from here.
#pragma once

#include <optional>

#include "verdict/repair/repair_search.hpp"

namespace ackboard {

struct BriefRepair {
  enum class Standing : std::uint8_t {
    confirmed,  // the whole search passes it
    unchecked,  // it removes the failure and no run has failed it, but the search has not come to a verdict
  };
  Standing standing;
  Repair repair;
};

struct BriefLimits {
  std::uint64_t events = 0;
  bool (*allows)(const Remedy&) = nullptr;  // see RepairLimits
  bool confirms = true;                     // false leaves every result unchecked
  std::uint64_t* spent_events = nullptr;    // if set, the search adds its events
};

// The commands advise only what --set can change.
bool can_be_set(const Remedy& change);
inline constexpr BriefLimits kLimitsOfAdvice{6'000'000, can_be_set};

// `failed` is the variant's search, if the caller has it. For `start`, see RepairLimits. If the repair costs
// money, a second search with the same limits looks for a free one. The result is the same on every machine,
// unless options.search.stop ends the work.
std::optional<BriefRepair> brief_repair(const Variant& variant, ScreenOptions options, BriefLimits limits,
                                        const JudgedSearch* failed = nullptr,
                                        const std::vector<Remedy>& start = {});

// The first change with which the variant's own run passes, and a free one if there is any. It searches no
// other faults.
std::optional<Repair> repair_of_run(const Variant& variant, SearchOptions options);

}  // namespace ackboard
