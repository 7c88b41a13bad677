// Chooses the points of a scheduled job's run at which new work becomes due.
#include "try/core/plan/choices.hpp"

namespace ackboard::trial {

// The run may take both payments, which Ackboard can judge only if a backlog passes. SQLite's reads are no
// points, so the commit before them stands for them.
bool can_add_work(const Choices& choices, const Point& point) {
  const MomentKind kind = point.moment.kind;
  if (party_at(kind) == Party::source || kind == MomentKind::connecting ||
      (point_of(kind, choices.source).is_inbound && kind != MomentKind::written &&
       kind != MomentKind::committed))
    return false;
  const Run* const backlog = choices.run_of({FaultAction::backlog, {}});
  return backlog == nullptr || choices.has_passed(*backlog);
}

}  // namespace ackboard::trial
