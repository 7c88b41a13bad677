// Extends each run that passed with each move at each later point. There are too many such pairs for a
// default trial, which takes those that reach code where no single fault could hit.
#include <tuple>

#include "try/core/compare/run_comparison.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/plan/order.hpp"

namespace ackboard::trial {
namespace {

// Shares a number of runs evenly between groups of candidates.
class PairQuota {
 public:
  void request(std::size_t candidate, const std::string& group) {
    requests_.emplace(sizes_[group]++, candidate);
  }

  void grant(std::size_t runs, std::vector<Candidate>& candidates) const {
    for (auto each = requests_.begin(); each != requests_.end() && runs > 0; ++each, --runs)
      candidates.at(each->second).is_default = true;
  }

 private:
  std::map<std::string, std::size_t> sizes_;
  std::set<std::pair<std::size_t, std::size_t>> requests_;  // the rank in its group, and the candidate
};

// The duplicate was acknowledged without the work that the paused first copy was about to do.
bool relies_on_first_copy(const Run& run) {
  const Moment& paused = run.faults.front().moment;
  const auto& copy = run.jobs[paused.job - 1].seen_of_copy;
  const MomentKind work = paused.kind == MomentKind::committing ? MomentKind::committed : paused.kind;
  const bool is_before_work = paused.kind == MomentKind::requested || paused.kind == MomentKind::committing ||
                              is_publish(paused.kind);
  return is_before_work && copy.contains(MomentKind::acknowledged) && !copy.contains(work);
}

// Pairs with one cause in production: a process hangs and is killed, or dies while the provider works.
bool has_common_cause(const Run& run, const TrialFault& second) {
  const auto& [action, moment, order] = run.faults.front();
  if (second.action == FaultAction::busy) return action == FaultAction::kill && moment.job == 1;
  if (second != TrialFault{FaultAction::kill, moment}) return false;
  if (run.makes(Move::redeliver)) return relies_on_first_copy(run);
  // The rival takes over a payment that was charged for another message.
  return run.makes(Move::send_rival) && !kind_of(action).reference && moment.kind == MomentKind::charged;
}

// Whether this is the first attempt at a request in a delivery that follows the run's fault.
bool opens_redelivery(const Run& run, const Moment& moment) {
  bool is_first = false;
  for (const Moment& each : std::span(run.moments).subspan(run.moments_at_hit)) {
    if (each == moment) return is_first;
    if (each.job != moment.job) continue;
    if (each.kind == MomentKind::delivered) is_first = true;
    if (each.kind == moment.kind && sight_at(run, each).operation == sight_at(run, moment).operation)
      is_first = false;
  }
  return false;
}

class Pairs {
 public:
  explicit Pairs(const Choices& choices) : choices_(choices) {
    for (const Point& point : points_of(choices.history.usual_run())) {
      usual_.insert(point.identity);
      if (!is_left_to_library(choices.history, {FaultAction::twin, point.moment}))
        own_.insert(point.identity);
    }
  }

  std::vector<Candidate> list() {
    std::vector<std::reference_wrapper<const Run>> runs = runs_in_planned_order(choices_);
    // An error is the most direct way to a point that several faults reveal.
    if (choices_.options.most_faults == 1)
      std::stable_partition(runs.begin(), runs.end(), [](const Run& run) { return run.makes(Move::fail); });
    for (const Run& run : runs) {
      if (can_extend(run)) extend(run);
    }
    // A shard cannot know which of its revealed points the whole trial prefers. A baseline must cover any
    // such choice.
    const TrialOptions& options = choices_.options;
    const bool takes_all = options.share != nullptr || options.keeps_going || options.known;
    for (const PairQuota* const quota : {&revealed_, &redeliveries_})
      quota->grant(takes_all ? found_.size() : allowed_runs(), found_);
    workloads_.grant(allowed_runs(), found_);
    std::stable_partition(found_.begin(), found_.end(), [](const Candidate& each) {
      return each.schedule.faults.front().moment.job == each.schedule.faults.back().moment.job;
    });
    return std::move(found_);
  }

 private:
  // The allowance grows with the handler, and costs about what thinning the later payments saves.
  [[nodiscard]] std::size_t allowed_runs() const {
    constexpr std::size_t kFewest = 8;
    if (!choices_.options.adds_second_job) return 0;
    if (!choices_.options.setting("exhaustive").empty()) return found_.size();
    return std::max(kFewest, choices_.history.baseline.sights.size() * 3 / 2);
  }

  [[nodiscard]] bool can_extend(const Run& run) const {
    return run.is_serial() && run.faults.size() == 1 && !run.has_other_types() && !run.has_sequence() &&
           !run.is_lockstep() && kind_of(run.faults.front().action).workload != WorkloadKind::backlog &&
           !run.starts_with(FaultAction::missed_run) && !run.starts_with(FaultAction::more_runs) &&
           !run.ends_keys() && !run.makes(Move::add_work) &&
           !kind_of(run.faults.front().action).is_in_same_second &&
           kind_of(run.faults.front().action).stage < Stage::pairs &&
           (choices_.options.fault.empty() ? choices_.has_passed(run) : run.has_hit());
  }

  void extend(const Run& run) {
    const std::vector<Point> points = points_of(run);
    const bool is_still_paused = makes_copy(run.faults.front().action) || run.has_race();
    for (const Point& point : std::span(points).subspan(run.moments_at_hit - (is_still_paused ? 1 : 0))) {
      for (const FaultKind& kind : fault_kinds()) {
        if (can_follow(run, kind, point) && choices_.allows(kind, point)) add(run, kind, point, points);
      }
    }
  }

  [[nodiscard]] bool can_follow(const Run& run, const FaultKind& kind, const Point& point) const {
    const TrialFault& first = run.faults.front();
    const bool is_plain = kind_of(first.action).workload == WorkloadKind::plain;
    if (run.role_of(point.moment.job) == JobRole::fresh ||
        (is_plain && point.moment.job > choices_.options.jobs) ||
        first == TrialFault{kind.action, point.moment})
      return false;
    // The consumer missed the provider's response, so its retry may find the first request still in progress.
    if (kind.error == ErrorKind::in_progress)
      return is_plain && choices_.options.provider.knows_keys && first.moment.kind == MomentKind::charged &&
             !makes_copy(first.action) && retry_with_same_key(run) == point.moment;
    // A consumer that retries by itself shows only in a second outage what it does with a failed redelivery.
    if (kind.spread == Spread::retries)
      return kind.error == ErrorKind::unavailable && !kind.fails_two_of_batch() &&
             first.action == kind.action && first.moment.job == point.moment.job &&
             run.jobs.at(first.moment.job - 1).seeks == 0 && opens_redelivery(run, point.moment);
    // A second process must start before the first fault, and a redelivery needs one message in flight.
    return kind.stage == Stage::singles && kind.has_moves() && kind.processes == Processes::one &&
           (is_plain || !kind.makes(Move::redeliver));
  }

  void add(const Run& run, const FaultKind& kind, const Point& point, const std::vector<Point>& points) {
    const TrialFault &first = run.faults.front(), second{kind.action, point.moment};
    FaultSchedule schedule = choices_.schedule_of({first, second});
    if (choices_.is_skipped(schedule)) return;
    const std::size_t index = found_.size();
    const bool fails_bookkeeping = kind.makes(Move::fail) && point.service == ServiceId::redis &&
                                   point.sight->queue.is_of_library &&
                                   choices_.options.setting("exhaustive").empty();
    if (fails_bookkeeping) return found_.push_back({std::move(schedule), false});
    const bool is_slow = kind.makes(Move::outlast_commit_timer) && !slowed_.insert(run.index).second;
    found_.push_back(
        {std::move(schedule), (choices_.options.most_faults > 1 && !is_slow && !point.is_of_start) ||
                                  has_common_cause(run, second)});
    if (point.is_of_start || tests_only_library(run, point)) return;
    const FaultKind& cause = kind_of(first.action);
    if (!cause.has_moves()) {
      // The first related payment is an ordinary one, and the natural order is the reference for the others.
      const bool is_ordinary = run.is_reference() && point.moment.job == 1;
      if (!is_ordinary && is_telling(second, false) && is_first(cause, point, kind))
        workloads_.request(index, std::string(cause.words.name));
    } else if (cause.workload == WorkloadKind::plain && !makes_copy(first.action) &&
               point.moment.job == first.moment.job) {
      if (!usual_.contains(point.identity) && is_telling(second, true) && is_first(cause, point, kind))
        revealed_.request(
            index, std::string(kind.words.name).append(point_of(point.moment.kind, choices_.source).name) +
                       point.operation);
      if (fails_redelivery(run, second) && point.identity == points.at(run.moments_at_hit - 1).identity &&
          repeated_errors_.insert(second.action).second)
        revealed_.request(index, std::string(kind.words.name));
      if (second.action == FaultAction::cut && point.moment.kind == MomentKind::acknowledged)
        request_if_write_is_lost(run, index);
    }
  }

  // The application has no say in how a library stores a retry, or what it does if that fails too.
  [[nodiscard]] bool tests_only_library(const Run& run, const Point& point) const {
    const QueueStep& step = point.sight->queue;
    const auto place = [&](const Moment& moment) { return std::ranges::find(run.moments, moment); };
    const bool is_in_handler = step.stores_job &&
                               place({MomentKind::delivered, point.moment.job}) < place(point.moment) &&
                               place(point.moment) < place({MomentKind::settled, point.moment.job});
    if (!choices_.options.setting("exhaustive").empty()) return false;
    return (point.service == ServiceId::redis && has_unlisted_script_queue(choices_)) ||
           ((step.is_of_library || step.is_deferred) && !is_in_handler && !own_.contains(point.identity));
  }

  // A write that may be lost without harm can still be what stops a duplicate. Only a redelivery shows that.
  void request_if_write_is_lost(const Run& run, std::size_t candidate) {
    if (!choices_.history.baseline.standard) return;
    std::string lost;
    for (const Deviation& each :
         deviations_of(choices_.history, run.jobs.at(run.faults.front().moment.job - 1))) {
      if (each.lacks_usual && !is_sent(each.place)) lost += each.name() + "\n";
    }
    if (!lost.empty()) redeliveries_.request(candidate, lost);
  }

  // A request can fail, and a crash can follow a write. A new request can also be lost in a crash.
  [[nodiscard]] bool is_telling(const TrialFault& fault, bool is_new_point) const {
    const InjectionPoint& at = point_of(fault.moment.kind, choices_.source);
    const bool is_request = !at.is_inbound && at.faults >= PointFaults::duplicate;
    if (fault.action == FaultAction::kill) return follows_write(at) || (is_new_point && is_request);
    if (fault.action == FaultAction::cut)
      return is_request && (at.errors.empty() || at.errors.front().state_of);
    return fault.action == FaultAction::fail && !at.is_inbound && at.kind != MomentKind::connecting;
  }

  // What a consumer does with an error can depend on whether the message was redelivered.
  [[nodiscard]] bool fails_redelivery(const Run& run, const TrialFault& second) const {
    if (kind_of(second.action).spread == Spread::retries) return true;
    return run.starts_with(FaultAction::fail) && second.action == FaultAction::fail &&
           is_telling(second, false) && run.jobs.at(second.moment.job - 1).attempts > 1;
  }

  bool is_first(const FaultKind& cause, const Point& point, const FaultKind& kind) {
    return taken_.emplace(cause.workload, cause.order, point.identity, kind.action).second;
  }

  const Choices& choices_;
  std::set<std::string> usual_;  // the points of the fault-free run
  std::set<std::string> own_;    // those of them that the application's code causes
  std::set<std::tuple<WorkloadKind, std::string_view, std::string, FaultAction>> taken_;
  std::set<std::size_t> slowed_;  // the runs that a move which takes seconds already follows
  std::set<FaultAction> repeated_errors_;
  PairQuota revealed_, redeliveries_, workloads_;
  std::vector<Candidate> found_;
};

}  // namespace

std::vector<Candidate> fault_pairs(const Choices& choices) { return Pairs(choices).list(); }

bool has_unlisted_script_queue(const Choices& choices) {
  const std::vector<Sight>& usual = choices.history.usual_run().jobs.back().sights;
  const auto hands_out_job = [](const Sight& each) {
    return each.kind == MomentKind::called && each.operation.starts_with("EVAL");
  };
  return choices.history.stores.queue_libraries.empty() &&
         source_has(choices.options, SourceProperty::hides_deliveries) &&
         std::ranges::any_of(usual, hands_out_job) &&
         std::ranges::count(usual, MomentKind::calling, &Sight::kind) == 0;
}

}  // namespace ackboard::trial
