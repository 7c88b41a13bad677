#include "try/core/plan/lockstep_cover.hpp"

namespace ackboard::trial {
namespace {

TrialFault lockstep_fault() { return {FaultAction::lockstep, {MomentKind::delivered}}; }

// A step's identity, and the number of its later rounds. The turns count rounds from the start, so a payment
// that takes a round from a cache cannot seem to be in step.
using StepOfPayment = std::pair<std::string, std::size_t>;
StepOfPayment step_of_payment(const Point& point) { return {point.identity, point.rounds - point.round}; }

bool is_own_request(const Point& point) {
  return party_at(point.moment.kind) != Party::source && !point.sight->queue.is_of_library;
}

// `arrivals` are the requests of a handler, or those of its worker or relay.
std::set<StepOfPayment> steps_with_both(const std::vector<Point>& arrivals) {
  std::set<StepOfPayment> steps;
  std::array<StepOfPayment, 2> latest;
  for (const Point& point : arrivals) {
    latest.at(point.moment.job - 1) = step_of_payment(point);
    if (latest[0] == latest[1]) steps.insert(latest[0]);
  }
  return steps;
}

}  // namespace

bool has_lockstep(const Choices& choices) {
  const TrialFault lockstep = lockstep_fault();
  const std::vector<Sight>& steps = choices.history.usual_run().jobs.front().sights;
  const auto has = [&](MomentKind kind) { return std::ranges::count(steps, kind, &Sight::kind) > 0; };
  const Run* const run = choices.run_of(lockstep);
  return (run == nullptr || run->gap.empty()) && choices.history.traits.charges_name_jobs &&
         has(MomentKind::delivered) && !has(MomentKind::unnamed_publish) && !has(MomentKind::unnamed_entry) &&
         choices.allows(kind_of(lockstep.action), {lockstep.moment}) &&
         !choices.is_skipped(choices.schedule_of({lockstep}));
}

LockstepCover lockstep_cover(const Choices& choices, const std::vector<Point>& points) {
  const Run* const run = choices.run_of(lockstep_fault());
  if (run == nullptr) return {};
  std::set<StepOfPayment> background;
  for (bool is_settled = false; const Point& point : points) {
    if (point.moment.job != 1) continue;
    is_settled = is_settled || point.moment.kind == MomentKind::settled;
    if (is_settled || point.sight->is_of_worker) background.insert(step_of_payment(point));
  }
  std::map<bool, std::vector<Point>> arrivals;
  for (const Point& point : points_of(*run)) {
    if (point.moment.job <= 2 && is_own_request(point))
      arrivals[background.contains(step_of_payment(point))].push_back(point);
  }
  LockstepCover cover;
  for (const auto& [is_background, requests] : arrivals) {
    // A process that handles one payment at a time does so at any pause.
    const auto payment = [](const Point& each) { return each.moment.job; };
    if (payment(requests.back()) == 2 && std::ranges::is_sorted(requests, {}, payment)) continue;
    const std::set<StepOfPayment> met = steps_with_both(requests);
    for (const Point& point : points) {
      const StepOfPayment step = step_of_payment(point);
      if (point.moment.job == 1 && is_own_request(point) && background.contains(step) == is_background &&
          !is_in_long_loop(point))
        (met.contains(step) ? cover.in_step : cover.out_of_step).insert(point.moment);
    }
  }
  return cover;
}

}  // namespace ackboard::trial
