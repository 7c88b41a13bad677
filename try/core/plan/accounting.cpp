#include "try/core/plan/accounting.hpp"

#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/plan/planner.hpp"

namespace ackboard::trial {
namespace {

Omission fate_of(const Choices& choices, const Candidate& candidate) {
  if (const Run* const run = choices.run_of(candidate.schedule.faults.front()))
    return run->has_hit() ? Omission::none : Omission::unreached;
  if (choices.is_skipped(candidate.schedule)) return Omission::skipped;
  if (candidate.substitute && choices.run_of(*candidate.substitute) != nullptr) return Omission::equivalent;
  if (candidate.omission != Omission::none) return candidate.omission;
  return choices.options.is_quick && !candidate.is_quick ? Omission::quick : Omission::unreached;
}

// Why the planner has no error for a step.
std::optional<Omission> excuse_for_error(const Choices& choices, const Point& point, ServiceId service) {
  const MomentKind kind = point.moment.kind;
  if (point_of(kind, choices.source).is_inbound) return Omission::none;  // a response is no request
  if (!supports(service, Feature::error)) return Omission::unsupported;
  if (kind == MomentKind::committing || kind == MomentKind::broker_commit)
    return Omission::equivalent;  // to a reset
  if (kind != MomentKind::calling && kind != MomentKind::unnamed_calling) return std::nullopt;
  // Redis accepts PUBLISH and a few reads in every state. An HTTP request has its error at the point before.
  const bool writes_to_redis = service == ServiceId::redis && point.durability != Durability::read &&
                               point.operation.find("PUBLISH ") == std::string::npos;
  return writes_to_redis ? std::nullopt : std::optional(Omission::equivalent);
}

// Follows a number of steps. It is empty if nothing is left untested.
std::string_view reason_text(Omission omission) {
  switch (omission) {
    case Omission::none:
    case Omission::equivalent:
      return "";
    case Omission::unreached:
      return "that the trial did not reach";
    case Omission::quick:
      return "that --quick leaves out";
    case Omission::sampled:
      return "in a loop";
    case Omission::library:
      return "of the queue library";
    case Omission::later_payment:
      return "of later payments";
    case Omission::skipped:
      return "in --skip";
    case Omission::no_new_case:
      return "that would repeat another run";
    case Omission::one_time:
      return "of only the first payment";
    case Omission::unsupported:
      return "for which Ackboard has no error";
  }
  throw std::logic_error("an omission has no reason");
}

void add_unplaced_requests(const History& history, TrialAnswer& answer) {
  constexpr std::size_t kLongestExample = 60;
  std::vector<std::string> of_payments;
  for (const auto& [form, payments] : history.traits.unplaced_requests) {
    if (!payments.contains(0) && payments.size() == history.usual_run().jobs.size())
      of_payments.push_back(form);
  }
  if (!of_payments.empty())
    answer.not_tested.push_back(
        "faults at " + valid_utf8(of_payments.front().substr(0, kLongestExample)) +
        (of_payments.size() > 1 ? " and " + counted(of_payments.size() - 1, "other request") : "") +
        " (a request without a payment ID may be a poll)");
  if (const std::size_t others = history.traits.unplaced_requests.size() - of_payments.size(); others > 0)
    answer.add_standing_limit("faults at " + counted(others, "kind") +
                              " of request for a start, a session, a poll or a heartbeat");
}

}  // namespace

std::vector<StepAccount> account_for_steps(const Choices& choices) {
  std::map<Moment, Omission> faults, errors;
  for (const Stage stage : kStages) {
    for (const Candidate& each : single_faults(choices, stage)) {
      const TrialFault& fault = each.schedule.faults.front();
      if (is_extra(fault.action) || kind_of(fault.action).points_from) continue;
      const Omission fate = fate_of(choices, each);
      Omission& best = faults.try_emplace(fault.moment, fate).first->second;
      best = std::min(best, fate);
      if (fault.action == FaultAction::fail && !point_of(fault.moment.kind, choices.source).is_inbound)
        errors[fault.moment] = fate;
    }
  }
  std::vector<StepAccount> accounts;
  for (const Point& point : points_of(choices.history.usual_run())) {
    const Moment& moment = point.moment;
    const std::optional<ServiceId> service = service_of(choices.options, moment.kind, point.service);
    if (!service) continue;
    if (moment.job > choices.options.jobs || is_one_time_point(choices.history, moment)) {
      const Omission why = moment.job == 1 ? Omission::one_time : Omission::later_payment;
      accounts.push_back({moment, why, why});
      continue;
    }
    const std::optional<Omission> error =
        errors.contains(moment) ? errors.at(moment) : excuse_for_error(choices, point, *service);
    if (!error || !faults.contains(moment))
      throw std::logic_error("the plan does not account for \"" +
                             fault_name({{FaultAction::fail, moment}}, choices.source) + '"');
    accounts.push_back({moment, faults.at(moment), *error});
  }
  return accounts;
}

void add_untested_requests(const Choices& choices, TrialAnswer& answer) {
  if (!choices.options.fault.empty()) return add_unplaced_requests(choices.history, answer);
  const std::vector<StepAccount> accounts = account_for_steps(choices);
  if (!choices.options.keeps_going && has_counted_failure(choices.options, choices.history))
    return;  // a failure shortens the trial
  std::map<Omission, std::size_t> counts;
  for (const StepAccount& each : accounts)
    ++counts[reason_text(each.error).empty() ? each.faults : each.error];
  std::vector<std::string> reasons;
  for (const auto& [omission, count] : counts) {
    if (!reason_text(omission).empty())
      reasons.push_back((std::to_string(count) + " ").append(reason_text(omission)));
  }
  if (!reasons.empty())
    answer.add_standing_limit("faults at some of the " + counted(accounts.size(), "step") + ": " +
                              listed(reasons));
  if (counts.contains(Omission::sampled))
    answer.not_tested.push_back("errors at " + counted(counts.at(Omission::sampled), "round") +
                                " of a statement that repeats more than " +
                                std::to_string(kMostUnsampledRepeats) + " times (add --exhaustive)");
  add_unplaced_requests(choices.history, answer);
}

}  // namespace ackboard::trial
