#include "verdict/search/forced_faults.hpp"

#include <algorithm>

#include "sim/job_end.hpp"
#include "sim/search/margins.hpp"
#include "verdict/search/expiring_loops.hpp"
#include "verdict/search/key_aging.hpp"

namespace ackboard {
namespace {

// Whether a job has effects at several services, which no transaction can roll back together.
bool has_saga(const Board& board) {
  for (const JobGroup& group : board.groups) {
    PartId first = kNoPart;
    for (const Effect& effect : group.effects) {
      if (effect.holder == kNoPart || board.parts[index(effect.holder)].role != Role::called) continue;
      if (first != kNoPart && first != effect.holder) return true;
      first = effect.holder;
    }
  }
  return false;
}

// A job that is retried for ever can block those behind it, as in a partition.
bool have_others_ended(const Simulation& simulation, JobId retried) {
  for (std::uint32_t job = 0; job < simulation.board().jobs; ++job) {
    const JobEnd end = end_of(simulation, JobId{job});
    if (JobId{job} != retried && !end.is_applied && !end.is_withdrawn) return false;
  }
  return true;
}

// Whether a declined charge calls for a compensation, although the variant lists no choice of outcomes.
bool expects_declines(const Variant& variant) {
  const Board& board = variant.board;
  const auto allows_undone = [](const Goal& goal) {
    return goal.measure->told_by == ToldBy::undone && goal.met_by(1);
  };
  const bool has_dropped_recovery = variant.file_has_recovery && !expects_recovery(variant);
  if (has_dropped_recovery && has_saga(board) && !has_job_with_several_outcomes(board)) return true;
  return board.outcomes.empty() &&
         (board.has_compensations || std::any_of(variant.goals.begin(), variant.goals.end(), allows_undone));
}

MissedGoals goals_on_settling(const std::vector<Goal>& goals) {
  MissedGoals bits = kUnsettled;
  for (std::size_t at = 0; at < goals.size(); ++at)
    bits |= MissedGoals{goals[at].measure->name == "settled"} << at;
  return bits;
}

bool is_longer_than(const Injection& fault, const Assumptions& assumed) {
  const Assumption assumption = assumption_of(fault);
  return assumption != nullptr && fault.amount > assumed.*assumption;
}

}  // namespace

// Every step fails if any variant of the file expects a recovery. Otherwise only calls fail, at the jobs with
// several outcomes.
FailingSteps failing_steps_of(const Variant& variant) {
  if (variant.file_has_recovery || expects_recovery(variant))
    return expects_declines(variant) ? FailingSteps::all_charges : FailingSteps::all;
  return has_job_with_several_outcomes(variant.board) ? FailingSteps::calls : FailingSteps::none;
}

bool has_several_outcomes(const Board& board, JobId job) { return end_rules_of(board, job).choices > 1; }

bool declines_charges(const Board& board, FailingSteps failing, const Part& part) {
  return (failing == FailingSteps::all_charges || has_job_with_several_outcomes(board)) &&
         part.role == Role::called && part.kind->name == "payment_provider";
}

Assumptions limits_until_scan(const Board& board, const SearchOptions& options) {
  Assumptions limits = options.assumed(board);
  if (!board.schedulers.empty() && !options.assume.pause) {
    for (const Assumption each : {&Assumptions::outage, &Assumptions::pause, &Assumptions::redrive_within})
      limits.*each = (options.assume.*each).value_or(kLongestMargin);
  }
  return limits;
}

bool is_forced(const Board& board, const SearchOptions& options, const Schedule& schedule) {
  const Assumptions assumed = options.assumed(board);
  // A redrive within the assumptions has to complete a job whose step has failed until then.
  const bool is_redriven =
      !schedule.empty() && is_moment_of(schedule.back().point, Signal::dead_letters_back);
  return std::any_of(schedule.begin(), schedule.end(), [&](const Injection& fault) {
    const bool awaits_timer = !board.schedulers.empty() || board.longest_delay > 0s;
    return fault.is_lasting() ? !is_redriven : awaits_timer && is_longer_than(fault, assumed);
  });
}

// A fault is longer than assumed only to bring about an order of steps. That a key expires meanwhile is a
// matter for the margins.
MissedGoals ForcedJudge::harm_of(const Schedule& schedule, Time last_hits_at) {
  const MissedGoals missed = harm_of_run(schedule, {.last_hits_at = last_hits_at});
  if (missed == 0) return 0;
  Schedule long_faults = schedule;
  std::erase_if(long_faults, [this](const Injection& fault) { return !is_longer_than(fault, assumed_); });
  if (long_faults.empty()) return missed;
  const auto stop_aging = [&](Simulation& run) {
    run.set_event_limit(run_options().event_limit);
    run_without_aging(run, long_faults, assumed_.pause.value_or(0s));
    return false;
  };
  return missed & harm_of_run(schedule, {.ends_well = stop_aging});
}

MissedGoals ForcedJudge::harm_of_run(const Schedule& schedule, const How& how) {
  MissedGoals missed = judge(schedule, how).value_or(0);
  if (missed != 0 && last_ending() == Ending::event_limit) {
    const std::uint64_t before = simulation().state().counters.events;
    if (run_until_expiry(simulation(), run_options().event_limit)) missed = judge_rest(schedule).value_or(0);
    work_until_expiry_ += simulation().state().counters.events - before;
  }
  const MissedGoals unsettled = missed & goals_on_settling(goals_);
  missed &= goals_on_harm(goals_, last_ending());
  if (missed != 0) missed &= ~excused(missed, schedule);
  if (missed == 0 && unsettled != 0 && last_ending() == Ending::until && fails_without_until(schedule))
    return unsettled;
  // The fault is that long only to meet a scan. What it does to the board by itself is a matter for the
  // margins.
  const auto is_long_outage = [this](const Injection& fault) {
    const Question question = fault.point.question;
    return question != Question::pausing && question != Question::travelling &&
           is_longer_than(fault, assumed_);
  };
  if (missed != 0 && std::any_of(schedule.begin(), schedule.end(), is_long_outage))
    missed &= ~harm_without_scans(schedule);
  return missed;
}

// The search has made the job fail or wait, so it may end in a dead-letter queue or undone, but never half
// done.
MissedGoals ForcedJudge::excused(MissedGoals missed, const Schedule& schedule) {
  const Tally& tally = simulation().finish();
  const auto on = [this](ToldBy told_by) {
    MissedGoals bits = 0;
    for (std::size_t at = 0; at < goals_.size(); ++at)
      bits |= MissedGoals{goals_[at].measure->told_by == told_by} << at;
    return bits;
  };
  const auto failure = std::find_if(schedule.begin(), schedule.end(),
                                    [](const Injection& fault) { return fault.is_lasting(); });
  const bool has_ended_cleanly = tally.half_done == 0 && (failure != schedule.end() || tally.undone > 0) &&
                                 tally.ending == Ending::drained;
  MissedGoals bits = on(ToldBy::dead_letter) | on(ToldBy::undone);
  if (has_ended_cleanly || (missed & on(ToldBy::half_done)) != 0)
    bits |= on(ToldBy::unapplied) | on(ToldBy::lost_write) | on(ToldBy::stale);
  if (tally.wrong_outcomes == 1 && failure != schedule.end() && has_kept_job_from_starting(*failure))
    bits |= on(ToldBy::wrong_outcome);
  const bool is_declined_for_ever =
      failure != schedule.end() && failure->at == kForGood && tally.ending != Ending::drained;
  if (!is_declined_for_ever) return bits;
  // Only outcomes say that a declined job has to come to an end. Without them, it may be retried for ever if
  // it keeps no effect meanwhile, and holds up no other job.
  if (!has_several_outcomes(board_, failure->point.job) && !keeps_effect(failure->point.job) &&
      have_others_ended(simulation(), failure->point.job))
    return ~(on(ToldBy::duplicate) | on(ToldBy::wrong_total) | on(ToldBy::below_minimum));
  // The other counts of an endless loop depend on the event at which the run was given up.
  const bool loops = tally.ending == Ending::event_limit && !simulation().state().queue.empty();
  const MissedGoals unsettled = missed & goals_on_settling(goals_);
  return loops && unsettled != 0 ? ~unsettled : bits;
}

// Work that `until` cuts off is not lost, unless it is a declined charge that would never come to a good end.
bool ForcedJudge::fails_without_until(const Schedule& schedule) const {
  if (schedule.size() != 1 || !schedule.front().is_lasting() || schedule.front().at != kForGood) return false;
  Board endless = board_;
  endless.until = kEndless;
  SearchOptions options = options_;
  options.reached = nullptr;
  return ForcedJudge(endless, goals_, options).harm_of(schedule) != 0;
}

// A redriven job may apply and undo an effect in each round. It keeps one that most rounds do not undo.
bool ForcedJudge::keeps_effect(JobId job) {
  const State& state = simulation().state();
  std::int64_t rounds = 0;
  for (const MessageRow& row : state.messages) {
    const std::int64_t attempts = std::max<std::int64_t>(board_.parts[index(row.broker)].tries, 1);
    if (row.job == job) rounds = std::max(rounds, std::int64_t{row.spared} / attempts);
  }
  const EffectSet& required = end_rules_of(board_, job).required;
  const JobEffects effects = effects_in(simulation(), job);
  for (std::size_t effect = 0; effect < board_.effects_of(job).size(); ++effect) {
    if (!effects.standing[effect] || !required[effect]) continue;
    if (!effects.undone[effect] || state.undos[simulation().effect_place(job, effect)].cancelled < rounds / 2)
      return true;
  }
  return false;
}

// A list of several outcomes has to cover a call that fails, but not a job whose first write always fails.
bool ForcedJudge::has_kept_job_from_starting(const Injection& fault) {
  const FaultPoint& point = fault.point;
  const Part& part = board_.parts[point.place];
  if (has_several_outcomes(board_, point.job) &&
      (part.role == Role::called || board_.step_at(point).role == StepRole::calls))
    return false;
  for (std::size_t effect = 0; effect < board_.effects_of(point.job).size(); ++effect) {
    if (simulation().effect_row(point.job, static_cast<std::uint8_t>(effect)).effects > 0) return false;
  }
  return true;
}

// A job that is left unfinished without scans may violate any goal but those on duplicates with them.
MissedGoals ForcedJudge::harm_without_scans(Schedule schedule) {
  for (const PartId scheduler : board_.schedulers)
    schedule.insert(schedule.begin(), fault_at_moment(Signal::crash, index(scheduler), kStart, kEndless));
  MissedGoals missed = judge(schedule).value_or(0);
  if (simulation().finish().applied == board_.jobs) return missed;
  missed |= kUnsettled;
  for (std::size_t at = 0; at < goals_.size(); ++at)
    missed |= MissedGoals{goals_[at].measure->told_by != ToldBy::duplicate} << at;
  return missed;
}

}  // namespace ackboard
