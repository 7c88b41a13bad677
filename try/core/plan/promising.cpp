#include "try/core/plan/promising.hpp"

#include "try/core/plan/order.hpp"

namespace ackboard::trial {
namespace {

// Whether the consumer is about to do something that a rollback cannot undo.
bool precedes_durable_step(const Point& point) {
  constexpr std::array kRequests{MomentKind::requested, MomentKind::committing, MomentKind::mailing,
                                 MomentKind::writing, MomentKind::calling};
  return (std::ranges::count(kRequests, point.moment.kind) > 0 || is_publish(point.moment.kind)) &&
         point.durability == Durability::lasting;
}

bool is_sql_write(const Point& point) {
  return point.moment.kind == MomentKind::queried && point.durability != Durability::read;
}

class PromisingFaults {
 public:
  explicit PromisingFaults(const Choices& choices) : choices_(choices) {
    for (const Candidate& each : all_single_faults(choices)) {
      if (!each.is_default || !each.is_quick) continue;
      const TrialFault& fault = each.schedule.faults.front();
      by_action_[fault.action].push_back(fault);
      if (is_plain_redelivery(each.schedule, choices.options)) chosen_.insert(fault);
    }
    std::erase_if(points_, [](const Point& each) { return each.moment.job != 1; });
    for (const Point& point : points_) {
      if (precedes_durable_step(point)) before_durable_steps_.insert(point.moment);
    }
  }

  std::set<TrialFault> choose() {
    using Action = FaultAction;
    const auto is_at = [](MomentKind kind) {
      return [kind](const Moment& each) { return each.kind == kind; };
    };
    const auto is_before_durable = [this](const Moment& each) {
      return before_durable_steps_.contains(each);
    };
    const auto is_after_durable = [this](const Moment& each) {
      return follows_write(point_of(each.kind, choices_.source));
    };
    take(Action::kill, 2, is_at(MomentKind::charged));
    take(Action::kill, 3,
         [&](const Moment& each) { return is_after_durable(each) && each.kind != MomentKind::charged; });
    take(Action::kill, 1, is_at(MomentKind::mailing));  // it may follow a claim that Ackboard cannot see
    take(Action::cut, 1, is_after_durable);
    take(Action::fail, 2, is_at(MomentKind::requested));
    take(Action::fail, 1, is_at(MomentKind::mailing));
    const std::set<Moment> last_errors = last_errors_before_durable_steps();
    take(Action::fail, 5, [&](const Moment& each) { return last_errors.contains(each); });
    // A second process also passes a lock in memory.
    const Action duplicate = by_action_.contains(Action::replica) ? Action::replica : Action::twin;
    const auto is_main_commit = [main = commit_with_most_writes()](const Moment& each) {
      return each == main;
    };
    take(duplicate, 1, is_main_commit);
    take(duplicate, 5, is_before_durable);
    take(duplicate, 1, is_at(MomentKind::queried));
    take(Action::related_race, 1, is_main_commit);
    take(Action::related_race, 2, is_before_durable);
    take(Action::race, 1, is_before_durable);
    const std::set<Moment> older_writes = writes_of_older_event();
    take(Action::early_event_race, 2, [&](const Moment& each) { return older_writes.contains(each); });
    for (const auto& [action, faults] : by_action_) {
      const auto has_it = [kind = action](const TrialFault& each) { return each.action == kind; };
      if (has_own_family(kind_of(action)) && std::ranges::none_of(chosen_, has_it))
        chosen_.insert(faults.front());
    }
    return std::move(chosen_);
  }

 private:
  // The other kinds combine these, or repeat them in a batch, a backlog or a sequence.
  [[nodiscard]] bool has_own_family(const FaultKind& kind) const {
    if (kind.form_of || kind.makes(Move::delay) || kind.makes(Move::send_rival) ||
        kind.makes(Move::rebalance))
      return false;
    if (kind.action == FaultAction::twin) return !by_action_.contains(FaultAction::replica);
    if (kind.action == FaultAction::cross_race) return !by_action_.contains(FaultAction::race);
    return !kind.has_moves() || kind.stage != Stage::batches;
  }

  // Takes the first and the last fault that fit, and spreads the others evenly between them.
  void take(FaultAction action, std::size_t most, const std::function<bool(const Moment&)>& fits) {
    const auto all = by_action_.find(action);
    if (all == by_action_.end()) return;
    std::vector<TrialFault> faults = all->second;
    std::erase_if(faults, [&](const TrialFault& each) {
      return each.moment.job != 1 || !fits(each.moment) || chosen_.contains(each);
    });
    const std::size_t count = std::min(most, faults.size());
    for (std::size_t each = 0; each < count; ++each)
      chosen_.insert(faults.at(count == 1 ? 0 : each * (faults.size() - 1) / (count - 1)));
  }

  [[nodiscard]] std::optional<Moment> commit_with_most_writes() const {
    std::optional<Moment> commit;
    std::size_t writes = 0, most = 0;
    for (const Point& point : points_) {
      if (is_sql_write(point)) ++writes;
      if (point.moment.kind != MomentKind::committing) continue;
      if (writes > most) commit = point.moment;
      most = std::max(most, std::exchange(writes, 0));
    }
    return commit;
  }

  // An older event that is overtaken before a write can put back what it has read, and erase the payment.
  [[nodiscard]] std::set<Moment> writes_of_older_event() const {
    std::set<Moment> writes;
    for (const Point& point : choices_.points_of_first_wave(FaultAction::early_event)) {
      if (is_sql_write(point) || precedes_durable_step(point)) writes.insert(point.moment);
    }
    return writes;
  }

  // Such an error finds the most work half done.
  [[nodiscard]] std::set<Moment> last_errors_before_durable_steps() const {
    std::set<Moment> errors, last;
    if (by_action_.contains(FaultAction::fail)) {
      for (const TrialFault& fault : by_action_.at(FaultAction::fail)) errors.insert(fault.moment);
    }
    std::optional<Moment> latest;
    for (const Point& point : points_) {
      if (errors.contains(point.moment) && !follows_write(point_of(point.moment.kind, choices_.source)))
        latest = point.moment;
      if (latest && before_durable_steps_.contains(point.moment)) last.insert(*latest);
    }
    if (latest) last.insert(*latest);
    return last;
  }

  const Choices& choices_;
  std::vector<Point> points_ = points_of(choices_.history.usual_run());
  std::map<FaultAction, std::vector<TrialFault>> by_action_;
  std::set<Moment> before_durable_steps_;
  std::set<TrialFault> chosen_;
};

}  // namespace

std::set<TrialFault> promising_faults(const Choices& choices) { return PromisingFaults(choices).choose(); }

bool comes_first(const FaultSchedule& schedule, const TrialOptions& options) {
  const FaultKind& kind = kind_of(schedule.faults.front().action);
  const auto needs_it = [&](const FaultKind& other) { return other.reference == kind.action; };
  return kind.stage == Stage::singles || kind.makes(Move::redeliver) || kind.makes(Move::overtake) ||
         is_plain_redelivery(schedule, options) || std::ranges::any_of(fault_kinds(), needs_it);
}

}  // namespace ackboard::trial
