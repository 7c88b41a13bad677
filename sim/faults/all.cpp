// The list of all kinds of faults. To add one: its file in this folder, and one line here.
#include <algorithm>
#include <vector>

#include "sim/fault.hpp"
#include "sim/find_kind.hpp"

#define ACKBOARD_FAULTS(X) \
  X(lose_fault)            \
  X(crash_fault)           \
  X(fail_fault)            \
  X(slow_fault)            \
  X(disconnect_fault)      \
  X(rebalance_fault)       \
  X(repeat_fault)          \
  X(unroute_fault)         \
  X(redrive_fault)         \
  X(freeze_fault)

namespace ackboard {

#define DECLARE(kind) extern const FaultKind kind;
ACKBOARD_FAULTS(DECLARE)
#undef DECLARE

std::span<const FaultKind* const> fault_kinds() {
#define ADDRESS(kind) &kind,
  static constexpr const FaultKind* kAll[] = {ACKBOARD_FAULTS(ADDRESS)};
#undef ADDRESS
  return kAll;
}

std::span<const FaultKind* const> searched_fault_kinds() {
  static const std::vector<const FaultKind*> all = [] {
    std::vector<const FaultKind*> kinds(fault_kinds().begin(), fault_kinds().end());
    std::erase_if(kinds, [](const FaultKind* kind) { return kind->can_hit == nullptr; });
    return kinds;
  }();
  return all;
}

const FaultKind& kind_of(const Board& board, const FaultPoint& point) {
  const std::span<const FaultKind* const> kinds = searched_fault_kinds();
  return **std::find_if(kinds.begin(), kinds.end(),
                        [&](const FaultKind* kind) { return kind->can_hit(board, point); });
}

const FaultKind* find_fault_kind(std::string_view name) { return find_kind(fault_kinds(), name); }

}  // namespace ackboard
