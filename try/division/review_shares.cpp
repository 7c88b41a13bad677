#include "try/division/review_shares.hpp"

#include <algorithm>

namespace ackboard::trial {

Plan EffectsShare::plan(Stage stage, const TrialOptions& options, const History& history) {
  return stage == kind_of(FaultAction::related).stage ? plan_stage(stage, options, history) : Plan();
}

FailuresShare::FailuresShare(const TrialAnswer& earlier)
    : has_burst_(earlier.crowd && is_break(earlier.crowd->outcome)) {
  for (const auto* const rows : {&earlier.rows, &earlier.pairs}) {
    for (const TrialRow& row : *rows) {
      if (is_break(row.outcome)) failed_.push_back(row.faults);
    }
  }
}

bool FailuresShare::takes(const FaultSchedule& schedule) {
  if (schedule.pace != Pace::serial) return has_burst_;
  const TrialFault& fault = schedule.faults.front();
  return std::ranges::any_of(failed_, [&](const std::vector<TrialFault>& failed) {
    if (schedule.faults.size() > 1) return schedule.faults == failed;
    const FaultKind& kind = kind_of(failed.front().action);
    // An outage is planned from the single error at its point, and a pair from its first fault.
    Moment point = failed.front().moment;
    if (kind.fails_two_of_batch()) point.job = 1;
    const bool is_its_error = kind.spread != Spread::none && fault == TrialFault{FaultAction::fail, point};
    return fault == failed.front() || is_its_error || kind.reference == fault.action ||
           kind.points_from == fault.action;
  });
}

}  // namespace ackboard::trial
