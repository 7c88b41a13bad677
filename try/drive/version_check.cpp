#include "try/drive/version_check.hpp"

#include "io/text/quoted_text.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/findings.hpp"
#include "try/secrets/secrets.hpp"

namespace ackboard::trial {

// A baseline needs the result too, because the trials that use it will ask the same question.
bool VersionCheck::is_due(const History& judged) const {
  return judged.traits.further.sends_stripe_event && options.setting("stripe-version").empty() &&
         options.fault.empty() && !judged.finished.empty() &&
         (options.keeps_going || !has_counted_failure(options, judged));
}

// A removed field may also be what makes the consumer ignore another event of the purchase.
Task<> VersionCheck::run(History& judged) {
  std::vector<FaultSchedule> schedules(1, FaultSchedule{workload_of(WorkloadKind::single, 1)});
  for (const Run& each : finished_runs(judged)) {
    // A run that fails with all fields shows nothing about them.
    if (each.starts_with(FaultAction::sibling_events) && !each.is_stuck &&
        !is_break(judge_end_state(judged, each).finding.outcome))
      schedules.push_back(each);
  }
  for (const FaultSchedule& schedule : schedules) {
    const bool fails = co_await fails_without(schedule, removed_.size());
    if (!fails) continue;
    co_await name_needed_field(schedule, judged.traits);
    break;
  }
  if (!loop.is_ok())
    judged.traits.gaps.emplace("the fields of Stripe's current API version (add --stripe-version)");
  co_await waiter.retire_all();
}

// Leaves out this many of the removed fields.
Task<bool> VersionCheck::fails_without(FaultSchedule schedule, std::size_t fields) {
  for (const RemovedField& each : std::span(removed_).first(fields))
    schedule.omitted_fields.insert(each.name);
  if (loop.is_ok()) co_await execute_(schedule, options.setting("setup").empty());
  if (!supervisor.commands().empty()) co_await waiter.retire_all();
  if (loop.is_ok()) co_await supervisor.count_effects(true);
  if (!loop.is_ok()) co_return false;
  const Run& seen = history.runs.back();
  const EndState state = judge_end_state(history, seen);
  const Differences& differences = state.differences;
  const RunFinding& finding = state.finding;
  // A stored copy of the event lacks the fields too.
  const auto is_in_copy = [this](const Difference& each) {
    return std::ranges::any_of(removed_, [&](const RemovedField& field) {
      return (each.column + ".").find(field.name.substr(field.name.rfind('.')) + ".") != std::string::npos;
    });
  };
  const bool is_copy =
      !differences.empty() && finding.harms.size() == 1 && std::ranges::all_of(differences, is_in_copy);
  if (!seen.is_stuck && (!is_break(finding.outcome) || is_copy)) co_return false;
  failure_ = without_secrets(options, seen.is_stuck ? seen.trouble : finding.found);
  co_return true;
}

// Bisects the list of fields. A loss can take long to show, so the search may end with several candidates.
Task<> VersionCheck::name_needed_field(FaultSchedule schedule, Traits& judged) {
  std::size_t passing = 0, failing = removed_.size();
  for (const Elapsed end = loop.now() + Timeouts::kLease; failing - passing > 1 && loop.now() < end;) {
    const std::size_t middle = (passing + failing) / 2;
    const bool fails = co_await fails_without(schedule, middle);
    if (!loop.is_ok()) break;
    (fails ? failing : passing) = middle;
  }
  bool fails_anyway = false;
  if (passing == 0) fails_anyway = co_await fails_without(schedule, 0);
  if (fails_anyway) co_return;
  std::vector<std::string> names;
  for (std::size_t each = passing; each < failing; ++each) names.push_back(removed_[each].name);
  judged.assumptions["stripe-version"] = {
      "your Stripe API version is older than " + removed_[passing].version + ", which removed " +
          alternatives(names),
      "Without " + alternatives(names) + ", the result was: " + failure_ +
          ". Name the API version of your endpoint with --stripe-version."};
}

}  // namespace ackboard::trial
