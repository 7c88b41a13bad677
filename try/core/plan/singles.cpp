// Sends each workload, and makes each possible move at each point that the workload reaches without faults.
#include "try/core/compare/runs.hpp"
#include "try/core/plan/equivalents.hpp"
#include "try/core/plan/usual_steps.hpp"

namespace ackboard::trial {
namespace {

class Singles {
 public:
  Singles(const Choices& choices, Stage stage) : choices_(choices), stage_(stage) {}

  std::vector<Candidate> list() {
    std::vector<Point> usual = points_of(choices_.history.usual_run());
    const std::vector<Point> backlog = points_of_backlog();
    note_loops(usual, std::nullopt);
    note_loops(older_points_, FaultAction::early_event);
    note_loops(sibling_points_, FaultAction::siblings_first);
    note_loops(backlog, FaultAction::backlog);
    for (const FaultKind& kind : fault_kinds()) {
      if (!kind.has_moves() && kind.stage == stage_ && choices_.allows(kind) &&
          kind.workload != WorkloadKind::listed)
        add(workload_fault(kind));
    }
    std::stable_partition(found_.begin(), found_.end(),
                          [](const Candidate& each) { return each.schedule.is_reference(); });
    std::erase_if(usual,
                  [this](const Point& each) { return is_one_time_point(choices_.history, each.moment); });
    std::ranges::stable_sort(usual, {}, [](const Point& each) { return each.moment.job; });
    for (const Point& point : usual) add_moves_at(point, std::nullopt);
    for (const Point& point : older_points_) add_moves_at(point, FaultAction::early_event);
    for (const Point& point : sibling_points_) add_moves_at(point, FaultAction::siblings_first);
    for (const Point& point : backlog) add_moves_at(point, FaultAction::backlog);
    return std::move(found_);
  }

 private:
  void note_loops(const std::vector<Point>& points, std::optional<FaultAction> points_from) {
    for (const Point& point : points) {
      if (is_in_long_loop(point)) in_loops_.emplace(points_from, point.moment);
    }
  }

  [[nodiscard]] std::vector<Point> points_of_backlog() const {
    const Run* const run = choices_.run_of(workload_fault(kind_of(FaultAction::backlog)));
    return run != nullptr && choices_.has_passed(*run) ? choices_.points_of_first_wave(FaultAction::backlog)
                                                       : std::vector<Point>();
  }

  // The steps that the other events of a purchase cause, and an event of an unrelated type does not. SQLite's
  // steps have no text that would tell them apart.
  [[nodiscard]] std::set<Moment> own_steps_of_siblings() const {
    std::set<std::string> known;
    for (const Point& each : choices_.points_of_first_wave(FaultAction::unrelated_event)) {
      if (party_at(each.moment.kind) != party_at(MomentKind::written)) known.insert(each.identity);
    }
    std::set<Moment> steps;
    for (const Point& each : sibling_points_) {
      if (each.moment.kind != MomentKind::connecting && known.insert(each.identity).second)
        steps.insert(each.moment);
    }
    return steps;
  }

  void add_moves_at(const Point& point, std::optional<FaultAction> points_from) {
    for (const FaultKind& kind : fault_kinds()) {
      const std::uint32_t last_job = kind.workload == WorkloadKind::plain ? choices_.options.jobs : 1;
      TrialFault fault{kind.action, point.moment};
      if (!kind.has_moves() || stage_of(fault) != stage_ || (!points_from && point.moment.job > last_job) ||
          kind.points_from != points_from || !choices_.allows(kind, point))
        continue;
      // In a batch, a write that names no payment could belong to any message.
      if (kind.hits_first_point_only && is_unnamed_step(point.moment.kind)) continue;
      // An error of Redis comes besides that of another service. The next payment gets it at its first
      // request.
      const bool fails_redis = kind.makes(Move::fail) && point.service == ServiceId::redis;
      if (kind.hits_first_point_only && fails_redis &&
          (point.moment.count > 1 || usual_sight(point.moment).queue.is_of_library ||
           source_has(choices_.options, SourceProperty::hides_deliveries)))
        continue;
      if (kind.fails_two_of_batch()) ++fault.moment.job;  // good messages surround the failed ones
      if (fails_redis || placed_.insert(kind.action).second || !kind.hits_first_point_only) add(fault);
    }
  }

  void add(const TrialFault& fault) {
    const Omission omission = omission_of(fault);
    Candidate candidate{.schedule = choices_.schedule_of({fault}),
                        .is_default = omission == Omission::none,
                        .omission = omission};
    // One death shows what the pool does with the job. The kills cover the other points.
    if (fault.action == FaultAction::kill_child && candidate.is_default &&
        !choices_.is_skipped(candidate.schedule))
      candidate.is_quick = quick_pools_.insert(usual_sight(fault.moment).is_of_worker).second;
    if (fault.action == FaultAction::kill)
      candidate.is_quick =
          equivalents_.follows_durable_step(fault.moment) && !repeats_payment(fault.moment.job);
    // A cooperative member, as with group.protocol=consumer, sees a revocation only if its partition leaves.
    if (kind_of(fault.action).ownership == Ownership::lost) candidate.is_quick = false;
    const std::optional<TrialFault> other = equivalents_.substitute_for(fault);
    if (candidate.is_default && other && omission_of(*other) == Omission::none) {
      candidate.is_default = false;
      candidate.substitute = other;
    }
    found_.push_back(std::move(candidate));
  }

  [[nodiscard]] Omission omission_of(const TrialFault& fault) const {
    const bool selects = choices_.options.setting("exhaustive").empty();
    if (fault.action == FaultAction::kill_child && usual_sight(fault.moment).is_outside_pool)
      return Omission::no_new_case;
    if (selects && is_left_to_library(choices_.history, fault)) return Omission::library;
    if (is_thinned(fault)) return Omission::later_payment;
    if (selects && !is_extra(fault.action) &&
        in_loops_.contains({kind_of(fault.action).points_from, fault.moment}))
      return Omission::sampled;
    return has_reference(kind_of(fault.action)) && is_new_case(fault) ? Omission::none
                                                                      : Omission::no_new_case;
  }

  [[nodiscard]] const Sight& usual_sight(const Moment& moment) const {
    return sight_at(choices_.history.usual_run(), moment);
  }

  [[nodiscard]] bool is_error_after_write(const TrialFault& fault) const {
    return fault.action == FaultAction::fail && follows_write(point_of(fault.moment.kind, choices_.source));
  }

  [[nodiscard]] bool is_duplicate_at_query(const TrialFault& fault) const {
    return kind_of(fault.action).makes(Move::redeliver) &&
           point_of(fault.moment.kind, choices_.source).faults < PointFaults::duplicate;
  }

  [[nodiscard]] Stage stage_of(const TrialFault& fault) const {
    if (is_error_after_write(fault)) return Stage::late_errors;
    return is_duplicate_at_query(fault) ? Stage::races : kind_of(fault.action).stage;
  }

  [[nodiscard]] bool has_reference(const FaultKind& kind) const {
    if (!kind.reference || kind_of(*kind.reference).stage == kind.stage) return true;
    if (!has_passed_.contains(*kind.reference)) {
      const Run* const run = choices_.run_of(workload_fault(kind_of(*kind.reference)));
      has_passed_[*kind.reference] = run != nullptr && choices_.has_passed(*run);
    }
    return has_passed_.at(*kind.reference);
  }

  // Earlier runs can show that a fault would only repeat one of them.
  [[nodiscard]] bool is_new_case(const TrialFault& fault) const {
    const FaultKind& kind = kind_of(fault.action);
    if (kind.interleaves || kind.workload == WorkloadKind::backlog) return true;
    if (kind.action == FaultAction::lockstep) return !equivalents_.pauses_of(FaultAction::race).empty();
    if (kind.makes(Move::redeliver) && follows_end_in_queue(fault.moment)) return false;
    if (kind.spread == Spread::dependency) return is_first_request_to_dependency(kind, fault.moment);
    if (rival_of(fault) == Form::older) return !older_points_.empty();
    if (rival_of(fault) == Form::siblings) return !sibling_steps_.empty();
    if (kind.points_from == FaultAction::siblings_first) return sibling_steps_.contains(fault.moment);
    if (kind.spread == Spread::retries && kind.fails_two_of_batch())
      return retries_within_delivery(FaultAction::fail, {fault.moment.kind, 1, fault.moment.count});
    if (kind.spread == Spread::retries)
      return has_other_error_in_outage(fault) ||
             retries_within_delivery(kind.form_of.value_or(FaultAction::fail), fault.moment);
    // A duplicate in a second process also passes a lock in memory.
    if (is_duplicate_at_query(fault))
      return choices_.options.adds_second_job &&
             (kind.processes == Processes::two) ==
                 (choices_.history.traits.further.has_replica && !choices_.history.traits.replica_fails);
    if (!is_error_after_write(fault)) return true;
    const Run* const run =
        choices_.run_of({FaultAction::fail, {MomentKind::requested, fault.moment.job, fault.moment.count}});
    return run != nullptr && (!choices_.options.provider.knows_keys || !retry_with_same_key(*run));
  }

  // A second worker cannot get a job that its queue has finished. The last payment shows that best, because
  // the first one only teaches what a finished job looks like.
  [[nodiscard]] bool follows_end_in_queue(const Moment& moment) const {
    if (!source_has(choices_.options, SourceProperty::hides_deliveries) ||
        !choices_.options.setting("exhaustive").empty() || !choices_.options.setting("unfinished").empty())
      return false;
    const Run& run = choices_.history.usual_run();
    const Job& last = run.jobs.back();
    if (count_of(run.jobs.at(moment.job - 1).seen, moment.kind) != count_of(last.seen, moment.kind))
      return false;
    std::uint32_t count = 0;
    const auto at = std::ranges::find_if(
        last.sights, [&](const Sight& each) { return each.kind == moment.kind && ++count == moment.count; });
    const auto holds_job = [](const Sight& each) { return each.queue.holds_job == true; };
    const auto is_no_work = [](const Sight& each) {
      return each.queue.holds_job == false &&
             (party_at(each.kind) == Party::source ||
              (is_unnamed_step(each.kind) && each.operation.starts_with("EVAL")));
    };
    return at != last.sights.end() && at->queue.holds_job == false &&
           std::any_of(last.sights.begin(), at, holds_job) &&
           std::all_of(at + 1, last.sights.end(), is_no_work) &&
           (is_no_work(*at) || at->kind == MomentKind::committed);
  }

  [[nodiscard]] bool is_first_request_to_dependency(const FaultKind& kind, const Moment& moment) const {
    const Run& run = choices_.history.usual_run();
    // The sender retries for an endpoint, so only its worker can run out of retries.
    const bool needs_worker = source_has(choices_.options, SourceProperty::hands_to_worker);
    for (const Point& point : points_of(run)) {
      const Sight& sight = sight_at(run, point.moment);
      if (needs_worker && !sight.is_of_worker) continue;
      if (dependency_of(sight) == dependency_of(sight_at(run, moment)) && !sight.queue.is_of_library &&
          choices_.allows(kind, point) && !is_one_time_point(choices_.history, point.moment))
        return point.moment == moment;
    }
    return false;
  }

  // A client has one exception for Redis's OOM and another for its READONLY.
  [[nodiscard]] bool has_other_error_in_outage(const TrialFault& fault) const {
    const FaultKind& kind = kind_of(fault.action);
    const FaultKind& single = kind_of(kind.form_of.value_or(FaultAction::fail));
    const Sight& request = usual_sight(fault.moment);
    return fault.moment.job == 1 && choices_.run_of({single.action, fault.moment}) != nullptr &&
           error_at(request, kind, choices_.source) != error_at(request, single, choices_.source);
  }

  // Such a retry hides what the consumer does with an error, so the retries must fail too.
  [[nodiscard]] bool retries_within_delivery(FaultAction error, const Moment& moment) const {
    const Run* const run = choices_.run_of({error, moment});
    if (run == nullptr || moment.job != 1) return false;
    const Job &job = run->jobs.front(), &usual = choices_.history.usual_run().jobs.front();
    // A restart, or another claim of a job that was never fetched, is a redelivery that Ackboard cannot
    // count.
    if (is_unnamed_step(moment.kind) && (run->exits > 0 || run->moments_at_hit == 1)) return false;
    return job.attempts - job.seeks == usual.attempts - usual.seeks &&
           count_of(job.seen, moment.kind) > count_of(usual.seen, moment.kind);
  }

  [[nodiscard]] bool repeats_payment(std::uint32_t payment) const {
    if (!repeats_.contains(payment))
      repeats_[payment] = repeats_earlier_payment(choices_.history.usual_run(), payment);
    return repeats_.at(payment);
  }

  // A payment that repeats an earlier one's steps keeps the crashes that can harm its predecessors. The last
  // one also keeps its errors, because no later message can set off the work that they leave undone.
  [[nodiscard]] bool is_thinned(const TrialFault& fault) const {
    const auto& [action, moment, order] = fault;
    if (kind_of(action).workload != WorkloadKind::plain || !choices_.options.setting("exhaustive").empty() ||
        !repeats_payment(moment.job))
      return false;
    const bool is_last = moment.job == choices_.options.jobs;
    if (action == FaultAction::fail) return !is_last;
    // The last payment has the most predecessors.
    if (!is_last && choices_.merges_faults() && !may_depend_on_process_age(choices_.history)) return true;
    return action != FaultAction::kill || !(follows_write(point_of(moment.kind, choices_.source)) ||
                                            (is_last && moment.kind == MomentKind::settled));
  }

  const Choices& choices_;
  Stage stage_;
  Equivalents equivalents_{choices_};
  std::vector<Point> older_points_ = choices_.points_of_first_wave(FaultAction::early_event),
                     sibling_points_ = choices_.points_of_first_wave(FaultAction::siblings_first);
  std::set<Moment> sibling_steps_ = own_steps_of_siblings();
  std::set<std::pair<std::optional<FaultAction>, Moment>> in_loops_;  // see FaultKind::points_from
  mutable std::map<FaultAction, bool> has_passed_;                    // the runs of the references
  std::set<FaultAction> placed_;
  mutable std::map<std::uint32_t, bool> repeats_;
  std::set<bool> quick_pools_;  // by Sight::is_of_worker, because an endpoint may have a pool of its own
  std::vector<Candidate> found_;
};

}  // namespace

std::vector<Candidate> single_faults(const Choices& choices, Stage stage) {
  return Singles(choices, stage).list();
}

}  // namespace ackboard::trial
