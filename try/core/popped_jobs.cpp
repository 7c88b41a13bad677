#include "try/core/popped_jobs.hpp"

namespace ackboard::trial {

bool is_destructive_pop(const std::string& request) {
  const std::string command = request.substr(0, request.find(' '));
  return command.ends_with("POP") || command.ends_with("ZPOPMIN") || command.ends_with("ZPOPMAX");
}

bool was_popped(const Job& job) {
  return std::ranges::any_of(job.sights, [](const Sight& each) {
    return each.kind == MomentKind::called && is_destructive_pop(each.operation);
  });
}

// The responses to a push and to its pop can come in either order, so each cut of a response counts.
bool may_lose_popped_job(const History& history, const TrialFault& fault) {
  const FaultKind& kind = kind_of(fault.action);
  return was_popped(history.fault_free().jobs.back()) &&
         (kind.makes(Move::kill) || kind.makes(Move::kill_child) ||
          (kind.makes(Move::cut) && fault.moment.kind == MomentKind::called));
}

}  // namespace ackboard::trial
