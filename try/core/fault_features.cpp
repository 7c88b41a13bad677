#include "try/core/fault_features.hpp"

#include <stdexcept>

#include "try/core/require.hpp"

namespace ackboard::trial {
namespace {

using Features = std::vector<Feature>;

Features features_of_workload(WorkloadKind workload) {
  switch (workload) {
    case WorkloadKind::plain:
    case WorkloadKind::single:
    case WorkloadKind::pair:
    case WorkloadKind::declined:
      return {};
    case WorkloadKind::related:
    case WorkloadKind::related_duplicate:
      return {Feature::related};
    case WorkloadKind::related_batch:
      return {Feature::related, Feature::batch};
    case WorkloadKind::second_event:
    case WorkloadKind::unrelated:
    case WorkloadKind::with_siblings:
      return {Feature::second_event};
    case WorkloadKind::after_expiry:
      return {Feature::expiry};
    case WorkloadKind::republished:
      return {Feature::republish};
    case WorkloadKind::with_older:
      return {Feature::older_event};
    case WorkloadKind::listed:
      return {Feature::sequence};
    case WorkloadKind::second_run:
    case WorkloadKind::backlog:
    case WorkloadKind::missed_run:
    case WorkloadKind::more_runs:
    case WorkloadKind::new_work:
      return {Feature::schedule};
    case WorkloadKind::batch:
    case WorkloadKind::long_batch:
      return {Feature::batch};
    case WorkloadKind::duplicate_in_batch:
      return {Feature::batch, Feature::republish};
    case WorkloadKind::twice_in_batch:
      return {Feature::batch_twin};
    case WorkloadKind::unreadable:
      return {Feature::unreadable};
  }
  throw std::logic_error("a workload has no row in the table of faults");
}

Feature feature_of_error(const FaultKind& kind) {
  switch (kind.error) {
    case ErrorKind::unavailable:
      if (kind.spread == Spread::dependency) return Feature::long_outage;
      return kind.spread == Spread::retries ? Feature::outage : Feature::error;
    case ErrorKind::in_progress:
      return Feature::slow_call;
    case ErrorKind::rate_limited:
      return Feature::rate_limit;
    case ErrorKind::declined:
      return Feature::decline;
    case ErrorKind::deadlock:
      return Feature::deadlock;
  }
  throw std::logic_error("an error has no row in the table of faults");
}

Feature feature_of_move(Move move, const FaultKind& kind) {
  switch (move) {
    case Move::none:
      break;
    case Move::kill:
      return Feature::crash;
    case Move::kill_child:
      return Feature::child_crash;
    case Move::cut:
      return Feature::reset;
    case Move::fail:
      return feature_of_error(kind);
    case Move::delay:
      return Feature::slow_call;
    case Move::redeliver:
      return Feature::duplicate;
    case Move::send_rival:
      return Feature::rival;
    case Move::overtake:
      return kind.processes == Processes::one ? Feature::race_within : Feature::race;
    case Move::terminate:
      return Feature::shutdown;
    case Move::shift_clock:
      return Feature::next_day;
    case Move::outlast_commit_timer:
    case Move::rebalance:
      return Feature::consumer_group;
    case Move::add_work:
      return Feature::schedule;
  }
  throw std::logic_error("a move has no row in the table of faults");
}

std::vector<Features> features_by_action() {
  std::vector<Features> all;
  for (const FaultKind& kind : fault_kinds()) {
    Features& features = all.emplace_back(features_of_workload(kind.workload));
    for (const Move move : kind.moves) {
      if (move != Move::none) features.push_back(feature_of_move(move, kind));
    }
    if (kind.action == FaultAction::replay) features.push_back(Feature::replay);
  }
  return all;
}

}  // namespace

const std::vector<Feature>& features_of(const FaultKind& kind) {
  static const std::vector<Features> all = features_by_action();
  return all.at(static_cast<std::size_t>(kind.action));
}

bool source_has(const TrialOptions& options, SourceProperty property) {
  return support_of(options).properties.contains(property);
}

bool source_has(const SourceKind& source, SourceProperty property) {
  require(property != SourceProperty::hands_to_worker,
          "a property that depends on --worker was read without the options");
  return source.support->properties.contains(property);
}

std::optional<ServiceId> service_of(const TrialOptions& options, MomentKind point,
                                    std::optional<ServiceId> named) {
  if (named) return named;
  if (is_publish(point) || named_form_of(point) == MomentKind::batch_entry ||
      point == MomentKind::broker_commit)
    return support_of(options).publishes_to;
  const Party party = party_at(point);
  if (party == Party::source) return std::nullopt;
  if (party == party_at(MomentKind::requested)) return ServiceId::api;
  if (party == party_at(MomentKind::queried))
    return options.setting("database").starts_with("mongodb") ? ServiceId::mongodb : ServiceId::sql;
  if (party == party_at(MomentKind::calling))
    return point == MomentKind::http_requested ? ServiceId::http : ServiceId::tcp;
  if (party == party_at(MomentKind::writing)) return ServiceId::sqlite;
  if (party == party_at(MomentKind::mailing)) return ServiceId::mail;
  if (party == party_at(MomentKind::aws_requested)) return ServiceId::aws;
  throw std::logic_error("a service has no column in the table of faults");
}

FurtherFaults faults_supported_by(const SourceSupport& source) {
  FurtherFaults can;
  can.commits_on_timer = supports(source, Feature::consumer_group);
  can.republishes = supports(source, Feature::republish);
  can.sends_unreadable = supports(source, Feature::unreadable);
  can.overtakes = supports(source, Feature::race);
  can.sends_rivals = supports(source, Feature::rival);
  can.batches = supports(source, Feature::batch);
  can.repeats_in_batch = supports(source, Feature::batch_twin);
  can.gets_sigterm = supports(source, Feature::shutdown);
  can.has_long_outage = supports(source, Feature::long_outage);
  return can;
}

// A server's states are listed from the mildest to the worst, which is that of a long outage.
const ServiceError* error_at(const Sight& request, const FaultKind& kind, const SourceKind& source) {
  const ServiceError* found = nullptr;
  for (const ServiceError& error : point_of(request.kind, source).errors) {
    if (error.kind != kind.error || (kind.spread != Spread::none && !error.can_last)) continue;
    if (error.state_of && (error.state_of != request.service || !error.fits(request.command(), {}))) continue;
    if (found == nullptr || kind.spread == Spread::dependency) found = &error;
  }
  return found;
}

}  // namespace ackboard::trial
