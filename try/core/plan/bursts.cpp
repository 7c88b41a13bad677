// Bursts send many payments at the consumer's own pace, which exposes what its handlers share.
#include "try/core/judge/checker.hpp"
#include "try/core/plan/choices.hpp"

namespace ackboard::trial {
namespace {

constexpr std::uint32_t kEventsBeforeFault = 8, kMostConcurrentJobs = 25, kOvertakenJobs = 3;
// More than a common pool has connections. A prime, so that a job's queries do not meet on one by chance.
constexpr std::uint32_t kSaturatingJobs = 23;

// A burst meets a race by chance, so --fault sends it several times.
constexpr int kRoundsOfSelectedBurst = 5;

std::uint32_t burst_size(Pace pace, const Choices& choices) {
  constexpr std::uint32_t kFewestJobs = kEventsBeforeFault + 2;
  if (pace != Pace::concurrent) return pace == Pace::overtaken ? kOvertakenJobs : kSaturatingJobs;
  if (choices.options.is_quick && source_has(choices.options, SourceProperty::adds_by_command))
    return kFewestJobs;
  const auto jobs = Timeouts::kConcurrentRun / std::max(choices.history.traits.longest_step, Millis(1));
  return std::clamp(static_cast<std::uint32_t>(jobs), kFewestJobs, kMostConcurrentJobs);
}

}  // namespace

std::vector<Candidate> bursts(const Choices& choices, Stage stage) {
  const History& history = choices.history;
  std::vector<Candidate> found;
  if (!supports(choices.column, Feature::burst)) return found;
  const auto add = [&](Pace pace, std::vector<TrialFault> faults) {
    found.push_back(
        {{burst_of(pace, burst_size(pace, choices)), std::move(faults)}, choices.options.tries_many_at_once});
    add_fresh_payment(found.back().schedule);
  };
  const bool can_attribute = history.traits.charges_name_jobs;
  for (int round = choices.options.fault.empty() ? 1 : kRoundsOfSelectedBurst; round > 0; --round) {
    if (stage == Stage::concurrent &&
        (can_attribute || !source_has(choices.source, SourceProperty::pulls_work)))
      add(Pace::concurrent, {});
  }
  if (stage == Stage::concurrent || !can_attribute) return found;

  const auto& seen = history.fault_free().jobs.back().seen;
  const MomentKind slow =
      seen.contains(MomentKind::requested) ? MomentKind::requested : MomentKind::committing;
  if (seen.contains(slow) && !works_after_ack(history)) add(Pace::overtaken, {{FaultAction::kill, {slow}}});
  for (const MomentKind kind : {MomentKind::charged, MomentKind::committed, MomentKind::acknowledged}) {
    if (!source_has(choices.source, SourceProperty::pulls_work) || !seen.contains(kind) ||
        point_of(kind, choices.source).faults == PointFaults::none)
      continue;
    for (const FaultAction action : {FaultAction::kill, FaultAction::cut})
      add(Pace::concurrent, {{action, {kind, kEventsBeforeFault}}});
  }
  const bool uses_server = seen.contains(MomentKind::committing) || seen.contains(MomentKind::calling);
  if (uses_server && seen.contains(MomentKind::delivered) && !works_after_ack(history))
    add(Pace::saturated, {{FaultAction::kill, {MomentKind::settled}}});
  return found;
}

}  // namespace ackboard::trial
