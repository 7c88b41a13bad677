#include "try/core/plan/choices.hpp"

#include "try/core/compare/expiring_keys.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/plan/equivalents.hpp"
#include "try/core/popped_jobs.hpp"

namespace ackboard::trial {
namespace {

// A pause elsewhere shows nothing new, or blocks the connection that the other message needs.
bool can_pause_at(const InjectionPoint& point) {
  return point.faults >= PointFaults::duplicate || point.kind == MomentKind::queried ||
         point.kind == MomentKind::looked_up;
}

// Only the entries that contain `word` count.
bool is_in_skip_list(const TrialOptions& options, const std::string& fault, std::string_view word = "") {
  const std::string list = options.setting("skip");
  for (std::string_view rest = list; !rest.empty();) {
    rest.remove_prefix(std::min(rest.find_first_not_of(", \t\r\n"), rest.size()));
    const std::string_view start = rest.substr(0, rest.find(','));
    rest.remove_prefix(start.size());
    if (!start.empty() && start.find(word) != start.npos && fault.starts_with(start)) return true;
  }
  return false;
}

bool skips_fault(const TrialOptions& options, const SourceKind& source, const TrialFault& fault) {
  const FaultKind& kind = kind_of(fault.action);
  const auto skips = [&](FaultAction action) {
    const Moment moment =
        is_extra(action) && action != fault.action ? Moment{kind_of(action).named_at} : fault.moment;
    return is_in_skip_list(options, fault_name({{action, moment}}, source)) ||
           is_in_skip_list(options, former_fault_name({action, moment}), "unnamed");
  };
  if (skips(fault.action) || (kind.skipped_with && skips(*kind.skipped_with))) return true;
  if (kind.form_of &&
      skips_fault(
          options, source,
          {*kind.form_of, is_extra(*kind.form_of) ? Moment{kind_of(*kind.form_of).named_at} : fault.moment}))
    return true;
  // A rival is both a duplicate and a race.
  if (kind.makes(Move::send_rival))
    return skips(FaultAction::twin) ||
           skips(source_has(source, SourceProperty::duplicates_in_second_process) ? FaultAction::cross_race
                                                                                  : FaultAction::race);
  // The natural order is needed for as long as another order is compared with it.
  return fault.action == FaultAction::early_event && skips(FaultAction::late_event) &&
         (!supports(support_of(options), Feature::replay) || skips(FaultAction::replay));
}

}  // namespace

Choices::Choices(const TrialOptions& trial_options, const History& so_far)
    : options(trial_options),
      history(so_far),
      source(source_of(options)),
      can_(history.traits.further),
      runs_twice_((source_has(source, SourceProperty::duplicates_in_second_process) ? options.replicas != 1
                                                                                    : can_.has_replica) &&
                  !history.traits.replica_fails) {}

bool Choices::can_send(WorkloadKind workload) const {
  const bool batches = can_.batches && history.traits.charges_name_jobs;
  switch (workload) {
    case WorkloadKind::plain:
    case WorkloadKind::single:
    case WorkloadKind::pair:
    case WorkloadKind::declined:
      return true;
    case WorkloadKind::related:
      return can_.relates;
    case WorkloadKind::related_batch:
      return can_.relates && batches;
    case WorkloadKind::related_duplicate:
      return can_.relates && can_repeat();
    case WorkloadKind::second_event:
      return can_.sends_second_event;
    case WorkloadKind::unrelated:
    case WorkloadKind::with_siblings:
      return can_.sends_siblings;
    case WorkloadKind::republished:
      return can_.republishes;
    case WorkloadKind::with_older:
      return can_.sends_older_event;
    case WorkloadKind::listed:
      return can_.sequence_length > 0;
    case WorkloadKind::second_run:
      return can_.runs_again;
    case WorkloadKind::backlog:
      return can_.runs_again && batches;
    case WorkloadKind::missed_run:
      return can_.has_period;
    case WorkloadKind::more_runs:
      return can_.repeats_later;
    case WorkloadKind::after_expiry:
      return can_repeat();
    case WorkloadKind::new_work:
      return can_.adds_work && batches;
    case WorkloadKind::batch:
    case WorkloadKind::long_batch:
      return batches;
    case WorkloadKind::duplicate_in_batch:
      return batches && can_.republishes;
    case WorkloadKind::twice_in_batch:
      return batches && can_.repeats_in_batch;
    case WorkloadKind::unreadable:
      return batches && can_.sends_unreadable;
  }
  return false;
}

bool Choices::can_repeat() const {
  return can_.republishes || source_has(source, SourceProperty::responds_to_sender);
}

bool Choices::can_fail(const FaultKind& kind, const Point& point) const {
  if (kind.spread == Spread::dependency && (!can_.has_long_outage || is_unnamed_step(point.moment.kind)))
    return false;
  if (kind.error == ErrorKind::deadlock && (!can_.deadlocks || point.durability == Durability::read))
    return false;
  const ServiceError* const error = error_at(
      {.kind = point.moment.kind, .operation = point.operation, .service = point.service}, kind, source);
  return error != nullptr &&
         (error->fits == nullptr || error->fits(point.operation, history.baseline.operations) ||
          (kind.error == ErrorKind::declined &&
           history.traits.declinable_operations.contains(point.operation))) &&
         (point.moment.kind != MomentKind::committing || can_.commits_fail);
}

// A rival that equals the paused message in everything is only a redelivery.
bool Choices::can_send_rival(const FaultKind& kind) const {
  if (!can_.sends_rivals || !can_.redelivers ||
      (source_has(source, SourceProperty::duplicates_in_second_process) && !runs_twice_))
    return false;
  if (kind.rival == Form::second_event) return can_.sends_second_event;
  return kind.workload != WorkloadKind::single || can_.renames_duplicates;
}

// A worker that has selected a job takes it with its first write. A library's claim is atomic.
bool Choices::is_claim(const Point& point) const {
  if (source_has(options, SourceProperty::claims_with_any_write))
    return point.moment.job == 1 && point.durability != Durability::read &&
           (point.moment.kind == MomentKind::queried || point.moment.kind == MomentKind::writing ||
            point.moment.kind == MomentKind::calling);
  if (!hides_deliveries_ || !runs_twice_ || point.moment.job != 1 || !history.stores.queue_libraries.empty())
    return false;
  for (const Point& each : points_of(history.usual_run())) {
    if (each.moment.kind == MomentKind::connecting || each.durability == Durability::read) continue;
    return each.moment == point.moment && !point_of(each.moment.kind, source).is_inbound;
  }
  return false;
}

bool Choices::can_make(Move move, const FaultKind& kind, const Point& point) const {
  const InjectionPoint& at = point_of(point.moment.kind, source);
  switch (move) {
    case Move::none:
      return true;
    case Move::kill:
      return at.faults >= PointFaults::kill;
    case Move::kill_child:
      return at.faults >= PointFaults::kill_child && can_.works_in_child;
    case Move::cut:
      return at.faults >= PointFaults::cut && at.has_connection;
    case Move::fail:
      return can_fail(kind, point);
    case Move::delay:
      return at.kind == MomentKind::charged && options.wait > Millis(0);
    case Move::redeliver:  // a queue always redelivers to a second process
      if (kind.interleaves && !is_claim(point)) return false;
      if (hides_deliveries_ && is_popped_at(history, point.moment))
        return false;  // no second worker can get it
      return can_pause_at(at) && can_.redelivers && (kind.processes == Processes::one || can_.has_replica);
    case Move::send_rival:
      return can_pause_at(at) && can_send_rival(kind);
    case Move::overtake:
      if (kind.action == FaultAction::lockstep) return can_.overtakes && at.kind == MomentKind::delivered;
      return (can_pause_at(at) || (is_unnamed_read(at.kind) && kind.processes == Processes::one)) &&
             can_.overtakes && (kind.processes != Processes::two || runs_twice_);
    case Move::terminate:
      // Only a request shows that the work on one message of a batch has begun.
      if (kind.workload == WorkloadKind::batch)
        return can_.gets_sigterm && std::ranges::any_of(at.errors, [](const ServiceError& each) {
                 return each.can_last && !each.state_of;
               });
      // After a SQLite commit, the signal would make the paused system call fail.
      return can_.gets_sigterm &&
             (can_pause_at(at) || (at.faults >= PointFaults::kill && at.kind != MomentKind::written));
    case Move::add_work:
      return can_add_work(*this, point);
    case Move::rebalance:
      return can_.rebalances && can_pause_at(at);
    case Move::outlast_commit_timer:
      return at.faults >= PointFaults::duplicate && can_.commits_on_timer;
    case Move::shift_clock:
      return (at.kind == MomentKind::charged || at.kind == MomentKind::acknowledged) && can_.shifts_clock &&
             can_.redelivers && !(hides_deliveries_ && is_popped_at(history, point.moment));
  }
  return false;
}

bool Choices::allows(const FaultKind& kind) const {
  if (source_has(source, SourceProperty::finds_due_work) && kind.makes(Move::redeliver) && !runs_twice_)
    return false;
  if (kind.workload == WorkloadKind::after_expiry && !has_keys_to_end(history, kind.action)) return false;
  if (kind.is_in_same_second &&
      !(kind.workload == WorkloadKind::listed ? can_.dates_sequence : can_.dates_older_event))
    return false;
  return can_send(kind.workload) &&
         std::ranges::all_of(features_of(kind), [this](Feature each) { return supports(column, each); });
}

bool Choices::allows(const FaultKind& kind, const Point& point) const {
  if (!allows(kind) ||
      !std::ranges::all_of(kind.moves, [&](Move move) { return can_make(move, kind, point); }))
    return false;
  const std::optional<ServiceId> service = service_of(options, point.moment.kind, point.service);
  return std::ranges::all_of(features_of(kind),
                             [&](Feature each) { return !service || supports(*service, each); });
}

bool Choices::has_two_processes(const FaultKind& kind) const {
  return kind.processes == Processes::two ||
         (kind.processes == Processes::two_if_possible && runs_twice_ &&
          (source_has(source, SourceProperty::duplicates_in_second_process) ||
           !is_in_skip_list(options, "replica")));
}

FaultSchedule Choices::schedule_of(std::vector<TrialFault> faults) const {
  const FaultKind& kind = kind_of(faults.front().action);
  FaultSchedule schedule{workload_of(kind.workload, options.jobs_per_run(), message_order(faults.front())),
                         std::move(faults)};
  schedule.has_two_processes = has_two_processes(kind);
  const auto spares_last = [&](const TrialFault& each) { return each.moment.job < schedule.job_count; };
  const bool ends_fresh =
      kind.workload == WorkloadKind::plain && std::ranges::all_of(schedule.faults, spares_last);
  if (!ends_fresh && !schedule.has_sequence() && options.adds_second_job) add_fresh_payment(schedule);
  // The record of a decline must not pass for the record of a charge when the message comes again.
  if (schedule.target_role == JobRole::declined && can_repeat() && !is_in_skip_list(options, "republish"))
    schedule.waves.push_back(schedule.waves.front());
  return schedule;
}

std::string Choices::name_of(const FaultSchedule& schedule) const { return schedule.name(source); }

bool Choices::is_skipped(const FaultSchedule& schedule) const {
  if (options.setting("skip").empty()) return false;
  if (is_in_skip_list(options, name_of(schedule))) return true;
  const auto loses_job = [&](const TrialFault& each) { return may_lose_popped_job(history, schedule, each); };
  if (is_in_skip_list(options, "pop") && std::ranges::any_of(schedule.faults, loses_job)) return true;
  return schedule.pace != Pace::saturated &&
         std::ranges::any_of(schedule.faults,
                             [&](const TrialFault& fault) { return skips_fault(options, source, fault); });
}

bool Choices::merges_faults() const {
  return options.setting("exhaustive").empty() && !hides_deliveries_ && !may_miss_writes(history) &&
         !may_have_relay(history) && !can_.commits_on_timer && !history.traits.auto_ack &&
         history.traits.doubts.empty();
}

const Run* Choices::run_of(const TrialFault& fault) const {
  for (const std::size_t index : history.finished) {
    const Run& run = history.runs[index];
    if (run.is_serial() && run.faults.size() == 1 && run.faults.front() == fault) return &run;
  }
  return nullptr;
}

bool Choices::has_passed(const Run& run) const {
  // A known failure counts as a pass, and so does each one while the baseline is written.
  const auto is_excused = [&] {
    return options.keeps_going ||
           (options.known && row_of(options, history, run).value_or(TrialRow()).is_known);
  };
  return run.has_hit() && !run.is_stuck &&
         (run.account || !has_wrong_effects(history, run) || is_excused()) &&
         gap_of(options, history, run).empty();
}

std::vector<Point> Choices::points_of_first_wave(FaultAction workload) const {
  const Run* const run = run_of(workload_fault(kind_of(workload)));
  if (run == nullptr || run->wave_ends.empty()) return {};
  std::vector<Point> points = points_of(*run);
  points.resize(run->wave_ends.front());
  std::erase_if(points, [](const Point& each) { return party_at(each.moment.kind) == Party::source; });
  return points;
}

TrialFault workload_fault(const FaultKind& kind) {
  return {kind.action, {kind.named_at, workload_of(kind.workload, 1, kind.order).target}};
}

std::vector<Candidate> candidates_of(const Choices& choices, Stage stage) {
  const bool is_burst = stage == Stage::concurrent || stage == Stage::concurrent_faults;
  std::vector<Candidate> all = is_burst                ? bursts(choices, stage)
                               : stage == Stage::pairs ? fault_pairs(choices)
                                                       : single_faults(choices, stage);
  std::ranges::move(sequence_faults(choices, stage), std::back_inserter(all));
  std::erase_if(all, [&](const Candidate& each) { return choices.is_skipped(each.schedule); });
  return all;
}

}  // namespace ackboard::trial
