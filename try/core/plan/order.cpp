#include "try/core/plan/order.hpp"

#include <numeric>
#include <tuple>

#include "try/core/judge/checker.hpp"
#include "try/core/plan/planner.hpp"

namespace ackboard::trial {
namespace {

bool is_after_write(const TrialFault& fault) {
  constexpr std::array kAfterWrite{MomentKind::charged,       MomentKind::committed, MomentKind::called,
                                   MomentKind::written,       MomentKind::mailed,    MomentKind::acknowledged,
                                   MomentKind::unnamed_called};
  return std::ranges::count(kAfterWrite, fault.moment.kind) > 0;
}

// A crash after a write fails most often. Runs with a second process stay together, so that they can share
// it.
auto urgency_of(const FaultSchedule& schedule) {
  const TrialFault fault =
      schedule.faults.size() == 1 && schedule.pace == Pace::serial ? schedule.faults[0] : TrialFault{};
  return std::tuple(fault.moment.job, schedule.has_two_processes, fault.action != FaultAction::kill,
                    !is_after_write(fault));
}

// The other moves take seconds, or must know the leases and relays that all the crashes reveal.
bool can_be_sample(const FaultKind& kind) {
  return kind.stage < Stage::pairs && kind.processes == Processes::one &&
         std::ranges::all_of(kind.moves, [](Move move) {
           return move == Move::none || move == Move::cut || move == Move::fail || move == Move::overtake;
         });
}

// Each call to a provider has its own error handling.
bool is_failed_call(const TrialFault& fault) {
  constexpr std::array kFailures{FaultAction::cut, FaultAction::fail, FaultAction::outage};
  return fault.moment.kind == MomentKind::requested && std::ranges::count(kFailures, fault.action) > 0;
}

}  // namespace

std::vector<Candidate> all_single_faults(const Choices& choices) {
  std::vector<Candidate> all;
  for (const Stage stage : kStages) {
    if (stage < Stage::pairs) std::ranges::move(candidates_of(choices, stage), std::back_inserter(all));
  }
  return all;
}

bool is_plain_redelivery(const FaultSchedule& schedule, const TrialOptions& options) {
  if (schedule.faults.size() != 1) return false;
  if (schedule.starts_with(FaultAction::second_run) || schedule.starts_with(FaultAction::more_runs))
    return true;
  // A second --enqueue can be work of its own, so it must not hide the worker's failures.
  if (source_has(options, SourceProperty::adds_by_command)) return false;
  return source_has(options, SourceProperty::pulls_work)
             ? schedule.starts_with(FaultAction::republish) && (options.fails_fast || options.is_quick)
             : schedule.faults[0] == TrialFault{FaultAction::cut, {MomentKind::acknowledged}};
}

std::vector<std::size_t> order_of(const std::vector<FaultSchedule>& schedules, const TrialOptions& options) {
  std::vector<std::size_t> order(schedules.size());
  std::iota(order.begin(), order.end(), 0U);
  if (!options.fault.empty()) return order;
  std::ranges::stable_sort(order, {}, [&](std::size_t each) { return urgency_of(schedules[each]); });
  std::stable_partition(order.begin(), order.end(),
                        [&](std::size_t each) { return is_plain_redelivery(schedules[each], options); });
  return order;
}

std::vector<Candidate> sample_faults(const Choices& choices) {
  const bool keeps_process = source_has(choices.source, SourceProperty::responds_to_sender) &&
                             !may_write_later(choices.history) && choices.history.traits.charges_name_jobs;
  std::vector<Candidate> samples;
  std::set<FaultAction> taken;
  for (Candidate& each : all_single_faults(choices)) {
    const TrialFault fault = each.schedule.faults.front();
    if (!each.is_default || !each.is_quick) continue;
    const bool is_likely = !keeps_process && fault.action == FaultAction::kill && is_after_write(fault);
    const bool is_telling = fault.action == FaultAction::cut ? is_after_write(fault)
                                                             : fault.moment.kind != MomentKind::connecting;
    const bool is_first_of_kind =
        can_be_sample(kind_of(fault.action)) && is_telling && taken.insert(fault.action).second;
    if (is_first_of_kind || is_plain_redelivery(each.schedule, choices.options) ||
        (fault.moment.job == 1 && (is_likely || is_failed_call(fault))))
      samples.push_back(std::move(each));
  }
  return samples;
}

std::vector<std::reference_wrapper<const Run>> runs_in_planned_order(const Choices& choices) {
  std::map<std::vector<TrialFault>, std::size_t> ranks;
  for (const Candidate& each : all_single_faults(choices)) ranks.emplace(each.schedule.faults, ranks.size());
  std::vector<std::reference_wrapper<const Run>> runs = finished_runs(choices.history);
  std::ranges::stable_sort(runs, {}, [&](const Run& run) {
    return ranks.contains(run.faults) ? ranks.at(run.faults) : ranks.size();
  });
  return runs;
}

}  // namespace ackboard::trial
