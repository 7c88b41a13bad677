#include "try/division/shard.hpp"

#include "try/core/judge/checker.hpp"

namespace ackboard::trial {
namespace {

// A crash or an error leaves a lease behind, or work for a relay.
bool teaches_lessons(const FaultSchedule& schedule) {
  return schedule.pace == Pace::serial && schedule.faults.size() == 1 && schedule.faults[0].moment.job == 1 &&
         (schedule.starts_with(FaultAction::kill) || schedule.starts_with(FaultAction::fail));
}

}  // namespace

void teach(Traits& traits, const Lessons& lessons) {
  traits.longest_lease = std::max(traits.longest_lease, lessons.lease);
  traits.has_relay = traits.has_relay || lessons.has_relay;
}

Family family_of(const FaultSchedule& schedule) {
  const TrialFault first = schedule.faults.empty() ? TrialFault{} : schedule.faults.front();
  const std::optional<FaultAction> reference = kind_of(first.action).reference;
  return {schedule.pace, reference ? TrialFault{*reference, {}} : first};
}

std::optional<Outcome> outcome_of_run(const TrialOptions& options, const History& history, const Run& run) {
  const std::optional<TrialRow> row = row_of(options, history, run);
  return row ? std::optional(row->outcome) : std::nullopt;
}

ShardResult Shard::run(TrialOptions options) {
  options.share = this;
  History history;
  const TrialAnswer answer = run_trial(options, &history);
  result_.time = answer.time.value_or(TimeSpent());
  return finish(options, std::move(history), answer);
}

ShardResult Shard::finish(const TrialOptions& options, History history, Ending ending) {
  if (result_.opening.empty() && ending.end == TrialEnd::tried)
    ending = {TrialEnd::bad_input, kNothingToInject, "", ""};
  for (const Run& each : finished_runs(history))
    result_.outcomes.push_back(outcome_of_run(options, history, each));
  result_.ending = std::move(ending);
  result_.history = std::move(history);
  result_.located_runs = std::move(located_runs);
  return std::move(result_);
}

void Shard::begin(const TrialOptions& options, History& history) {
  result_ = {};  // the trial may have begun again
  traits_ = &history.traits;
  result_.learns_alone = learns_alone();
  for (const Stage stage : kStages) {
    for (const FaultSchedule& schedule : plan_stage(stage, options, history).schedules) {
      result_.opening.emplace(key_of(schedule), StagedSchedule{stage, schedule});
      common_.insert(family_of(schedule));
    }
  }
}

Plan Shard::plan(Stage stage, const TrialOptions& options, const History& history) {
  stage_ = stage;
  result_.traits_before.push_back(history.traits);
  return plan_stage(stage, options, history);
}

bool Shard::takes(const FaultSchedule& schedule) {
  const Family family = family_of(schedule);
  const bool is_owned = owns(family, common_.contains(family));
  if (!is_owned && !(learns_alone() && teaches_lessons(schedule))) return false;
  result_.taken.emplace(key_of(schedule), TakenSchedule{stage_, lessons_of(*traits_), is_owned});
  return true;
}

// Neighboring points go to neighboring shards, which spreads each kind of fault more evenly than a hash.
bool NumberedShard::owns(const Family& family, bool is_common) {
  const auto& [pace, fault] = family;
  const std::uint32_t position = 11 * static_cast<std::uint32_t>(fault.action) + 7 * fault.moment.job +
                                 static_cast<std::uint32_t>(fault.moment.kind) + fault.moment.count +
                                 static_cast<std::uint32_t>(pace);
  return !is_common || position % count_ + 1 == number_;
}

}  // namespace ackboard::trial
