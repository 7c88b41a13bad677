#include "try/core/plan/equivalents.hpp"

#include "try/core/compare/runs.hpp"
#include "try/core/plan/pauses.hpp"

namespace ackboard::trial {
namespace {

// A kill before the next event cannot stop these requests, and no later event confirms them.
bool is_unconfirmed_write(MomentKind kind) {
  return is_publish(kind) || named_form_of(kind) == MomentKind::batch_entry ||
         kind == MomentKind::broker_commit;
}

}  // namespace

Equivalents::Equivalents(const Choices& choices) : choices_(choices) {
  group_kills(points_of(choices.history.usual_run()));
}

void Equivalents::group_kills(const std::vector<Point>& points) {
  std::optional<Moment> first;
  std::set<std::uint32_t> written;  // the jobs with a durable step since their last point for a kill
  for (const Point& point : points) {
    const Moment& moment = point.moment;
    const InjectionPoint& at = point_of(moment.kind, choices_.source);
    const bool lasts = point.durability == Durability::lasting && moment.kind != MomentKind::connecting;
    if ((follows_write(at) && lasts) || moment.kind == MomentKind::settled) written.insert(moment.job);
    if (written.contains(moment.job) || party_at(moment.kind) == Party::source ||
        (first && first->job != moment.job))
      first.reset();
    if (at.faults >= PointFaults::kill && !is_one_time_point(choices_.history, moment)) {
      if (written.erase(moment.job) > 0) after_durable_steps_.insert(moment);
      // A kill at the delivery runs none of the handler's code, so the next point stands for it.
      if (first && first->kind == MomentKind::delivered) kills_[std::exchange(*first, moment)] = moment;
      if (first && *first != moment) kills_[moment] = *first;
      if (!first) first = moment;
    } else if (first) {
      kills_[moment] = *first;  // SIGTERM can come at a query too
    }
    if (lasts && !at.is_inbound) first.reset();  // a parallel request may come before the response
    if (is_unconfirmed_write(moment.kind)) written.insert(moment.job);
  }
}

const std::map<Moment, Moment>& Equivalents::pauses_of(FaultAction action) const {
  if (!pauses_.contains(action)) pauses_[action] = equivalent_pauses(choices_, kind_of(action));
  return pauses_.at(action);
}

std::optional<TrialFault> Equivalents::substitute_for(const TrialFault& fault) const {
  TrialFault other = fault;
  const auto& [action, moment, order] = fault;
  if (const auto& pauses = pauses_of(action); pauses.contains(moment)) other.moment = pauses.at(moment);
  if (action != FaultAction::sigterm && action != FaultAction::kill)
    return other != fault ? std::optional(other) : std::nullopt;
  if (!choices_.merges_faults()) return std::nullopt;
  // Without a signal handler, SIGTERM is a kill.
  if (action == FaultAction::sigterm && !choices_.history.traits.may_handle_sigterm)
    other.action = FaultAction::kill;
  while (other.action == FaultAction::kill && kills_.contains(other.moment))
    other.moment = kills_.at(other.moment);
  const bool can_run = choices_.allows(kind_of(other.action), {other.moment}) &&
                       !is_one_time_point(choices_.history, other.moment) &&
                       !choices_.is_skipped(choices_.schedule_of({other}));
  return other != fault && can_run ? std::optional(other) : std::nullopt;
}

bool Equivalents::follows_durable_step(const Moment& moment) const {
  // An earlier kill may excuse a repeated mail, so only this one shows whether its record survives a restart.
  const History& history = choices_.history;
  const bool may_excuse_repeats =
      history.fault_free().jobs.back().mails > 0 || !history.traits.repeatable_operations.empty();
  return after_durable_steps_.contains(moment) ||
         (may_excuse_repeats && moment.kind == MomentKind::acknowledged) ||
         (may_miss_writes(choices_.history) && moment.kind != MomentKind::delivered);
}

}  // namespace ackboard::trial
