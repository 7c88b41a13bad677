// Compares the runs of a trial with everything that the planner could have asked for.
#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/plan/accounting.hpp"
#include "try/core/plan/order.hpp"
#include "try/core/plan/pauses.hpp"
#include "try/core/plan/planner.hpp"

namespace ackboard::trial {
namespace {

bool is_untested(Support support) { return support == Support::limit || support == Support::gap; }

void add_untested_cell(Support support, const std::string& text, TrialAnswer& answer) {
  if (support == Support::gap) answer.not_tested.push_back(text);
  if (support == Support::limit) answer.add_standing_limit(text);
}

// Lists what the table of faults lacks for this source, and for the services that the consumer used.
void add_unsupported(const Choices& choices, TrialAnswer& answer) {
  std::set<ServiceId> services;
  for (const Point& point : points_of(choices.history.usual_run())) {
    if (const auto service = service_of(choices.options, point.moment.kind, point.service))
      services.insert(*service);
  }
  for (const FeatureRow& row : kFaultTable)
    add_untested_cell(cell_of(choices.column, row), std::string(row.untested), answer);
  for (const ServiceId service : services) {
    std::map<Support, std::vector<std::string>> phrases;
    for (const FeatureRow& row : kFaultTable) {
      const Support support = cell_in(row.services, service);
      if (supports(choices.column, row.feature) && is_untested(support))
        phrases[support].emplace_back(row.untested);
    }
    for (const auto& [support, list] : phrases)
      add_untested_cell(
          support,
          alternatives(list).append(" at ").append(kServiceTitles.at(static_cast<std::size_t>(service))),
          answer);
  }
}

// Lists a fault that the source supports, and that this trial did not have.
void add_missing(const Choices& choices, Feature feature, TrialAnswer& answer, const std::string& need = "") {
  if (supports(choices.column, feature))
    answer.not_tested.push_back(std::string(feature_row(feature).untested) +
                                (need.empty() ? "" : " (" + need + ")"));
}

// A long outage follows the requests that name its payment.
void add_missing_outages(const Choices& choices, TrialAnswer& answer) {
  if (!choices.history.traits.further.has_long_outage) return;
  const bool needs_worker = source_has(choices.options, SourceProperty::hands_to_worker);
  std::map<ServiceId, bool> is_named;
  for (const Sight& each : choices.history.fault_free().jobs.back().sights) {
    const std::optional<ServiceId> service = service_of(choices.options, each.kind, each.service);
    if (service && !each.queue.is_of_library && (each.is_of_worker || !needs_worker) &&
        error_at(each, kind_of(FaultAction::long_outage), choices.source) != nullptr)
      is_named[*service] = is_named[*service] || !is_unnamed_step(each.kind);
  }
  for (const auto& [service, has_outage] : is_named) {
    if (!has_outage)
      add_missing(choices, Feature::long_outage, answer,
                  "no request to " + std::string(kServiceTitles.at(static_cast<std::size_t>(service))) +
                      " names the payment");
  }
}

struct Omissions {
  std::size_t pairs = 0, all_pairs = 0, on_later_payments = 0, in_loops = 0, of_library = 0;
  std::vector<std::string> kinds;  // that were due and got no run
};

Omissions omissions_of(const Choices& choices) {
  std::set<std::vector<TrialFault>> done;
  std::set<FaultAction> actions;
  for (const Run& run : finished_runs(choices.history)) {
    if (!run.is_serial()) continue;
    done.insert(run.faults);
    actions.insert(run.faults.front().action);
  }
  Omissions omitted;
  for (const Stage stage : kStages) {
    for (const auto& [schedule, is_default, is_quick, substitute, omission] : candidates_of(choices, stage)) {
      if (stage == Stage::pairs) ++omitted.all_pairs;
      if (schedule.pace != Pace::serial || done.contains(schedule.faults)) continue;
      if (substitute || (choices.options.is_quick && !is_quick && stage != Stage::pairs)) continue;
      const FaultKind& kind = kind_of(schedule.faults.front().action);
      if (stage == Stage::pairs) ++omitted.pairs;
      if (omission == Omission::library) ++omitted.of_library;
      if (omission == Omission::sampled) ++omitted.in_loops;
      if (omission == Omission::later_payment &&
          (stage == Stage::singles || kind.action == FaultAction::rate_limit ||
           kind.error == ErrorKind::deadlock))
        ++omitted.on_later_payments;
      if (is_default && !kind.form_of && actions.insert(kind.action).second)
        omitted.kinds.emplace_back(action_words(kind.action == FaultAction::unrelated_event
                                                    ? FaultAction::sibling_events
                                                    : kind.action)
                                       .name);
    }
  }
  return omitted;
}

void add_omitted_runs(const Choices& choices, TrialAnswer& answer) {
  const Omissions omitted = omissions_of(choices);
  const auto has_made = [&](Move move) {
    return std::ranges::any_of(finished_runs(choices.history),
                               [&](const Run& run) { return run.makes(move); });
  };
  std::vector<std::string>& gaps = answer.not_tested;
  if (choices.options.is_quick)
    gaps.emplace_back(supports(choices.column, Feature::schedule)
                          ? "crashes at other points and in a backlog (remove --quick)"
                          : "crashes at other points and among many payments, and SIGTERM (remove --quick)");
  if (omitted.of_library > 0)
    answer.add_standing_limit(counted(omitted.of_library, "fault") +
                              " among the queue library's own requests (add --exhaustive)");
  if (choices.options.most_faults == 1 && choices.options.setting("exhaustive").empty() &&
      has_unlisted_script_queue(choices))
    gaps.emplace_back(
        "a second fault at Redis, which only your queue's library seems to use (add --faults 2)");
  if (omitted.in_loops > 0)
    answer.add_standing_limit(counted(omitted.in_loops, "fault") +
                              " in the middle of a long loop (add --exhaustive)");
  if (omitted.on_later_payments > 0)
    answer.add_standing_limit(counted(omitted.on_later_payments, "fault") +
                              " on payments that repeat the steps of an earlier one (add --exhaustive)");
  if (std::ranges::any_of(choices.history.fault_free().moments, [&](const Moment& each) {
        return is_one_time_point(choices.history, each) &&
               !sight_at(choices.history.fault_free(), each).queue.is_of_library;
      }))
    gaps.emplace_back("steps that only the very first payment took, such as creating a shared row");
  const std::string pairs =
      std::to_string(omitted.pairs) + " of " + counted(omitted.all_pairs, "pair") + " of faults";
  if (omitted.pairs > 0 && choices.options.most_faults > 1) gaps.push_back(pairs);
  if (omitted.pairs > 0 && choices.options.most_faults == 1)
    answer.add_standing_limit(pairs + " (add --faults 2)");
  if (choices.options.most_faults > 1)
    answer.add_standing_limit(
        std::string("more than two faults in one run, and a second fault after a declined ") +
        (choices.source.calls_api ? "payment" : "charge") + ", an unreadable message or a day");
  const bool has_failed =
      !choices.options.keeps_going && has_counted_failure(choices.options, choices.history);
  if (!omitted.kinds.empty())
    gaps.push_back(std::string("further kinds of fault") +
                   (has_failed ? ", which follow when these failures are fixed: " : ": ") +
                   listed(omitted.kinds));
  if (has_failed && choices.options.fails_fast)
    gaps.emplace_back("the faults after the first failure (remove --fail-fast)");
  if (has_failed && !choices.options.fails_fast)
    gaps.emplace_back("the less promising faults after the first failure (add --keep-going)");
  if (has_failed) return;
  if (const std::size_t races = races_left_to_lockstep(choices); races > 0)
    gaps.push_back("shared variables in " + counted(races, "omitted race") + " (add --exhaustive)");
  if (has_made(Move::overtake)) {
    answer.add_standing_limit("races that need three payments, or a pause where Ackboard sees no request");
  } else {
    add_missing(choices, Feature::race, answer);
  }
  if (!has_made(Move::send_rival)) add_missing(choices, Feature::rival, answer);
  if (choices.history.traits.further.shifts_clock && !has_made(Move::shift_clock))
    add_missing(choices, Feature::next_day, answer, choices.options.is_quick ? "remove --quick" : "");
  const auto runs = finished_runs(choices.history);
  if (!choices.history.baseline.operations.empty() && choices.options.setting("skip").empty() &&
      !choices.source.calls_api &&
      std::ranges::none_of(runs, [](const Run& run) { return run.target_role == JobRole::declined; }))
    add_missing(choices, Feature::decline, answer,
                "that needs a request to a path such as /charges, /payments or /capture");
  if (std::ranges::any_of(runs, [](const Run& run) { return run.account && run.has_race(); }))
    answer.add_standing_limit(
        "races in steps that only a returning customer takes, unless --setup creates the customer");
  if (!has_concurrent_run(choices.history)) add_missing(choices, Feature::burst, answer);
  add_missing_outages(choices, answer);
}

// Returns an empty string if no built-in sequence fits the event.
std::string gap_of_sequence(const TrialOptions& options) {
  const std::string topic = options.setting("shopify");
  if (topic.starts_with("orders/") && topic != "orders/create")
    return "an orders/create that arrives late (add --sequence shopify-order)";
  return options.setting("event") == "charge.refunded"
             ? "a second partial refund (add --sequence stripe-refunds)"
             : "";
}

void add_unsent_workloads(const Choices& choices, TrialAnswer& answer) {
  std::vector<std::string>& gaps = answer.not_tested;
  const bool has_sequence = choices.can_send(WorkloadKind::listed),
             sends_events = source_has(choices.source, SourceProperty::sends_events);
  const std::string of_sequence = has_sequence ? "" : gap_of_sequence(choices.options);
  if (!of_sequence.empty()) gaps.insert(gaps.begin(), of_sequence);
  if (!choices.can_send(WorkloadKind::related))
    add_missing(choices, Feature::related, answer,
                "that needs a payload with {id} both in a payment's field and in a customer's; --account "
                "names the latter");
  if (sends_events && !choices.can_send(WorkloadKind::second_event))
    add_missing(choices, Feature::second_event, answer, "the payload has no event ID to change");
  if (!has_sequence && of_sequence.empty() && !choices.can_send(WorkloadKind::with_older)) {
    if (sends_events) {
      gaps.emplace_back(
          "an older event that arrives late (Ackboard knows no earlier state of this event; add --older)");
    } else {
      add_missing(choices, Feature::older_event, answer, "add --older");
    }
  }
  if (!choices.can_send(WorkloadKind::batch)) add_missing(choices, Feature::batch, answer);
  if (!choices.can_send(WorkloadKind::unreadable)) add_missing(choices, Feature::unreadable, answer);
}

void arrange_rows(const Choices& choices, TrialAnswer& answer) {
  std::map<std::vector<TrialFault>, std::size_t> ranks;
  for (std::ptrdiff_t position = 0; const Candidate& each : all_single_faults(choices)) {
    ranks.emplace(each.schedule.faults, ranks.size());
    const bool has_run = std::ranges::count(answer.rows, each.schedule.faults, &TrialRow::faults) > 0;
    if (has_run) ++position;
    if (has_run || !each.substitute) continue;
    const auto row = std::ranges::find(answer.rows, std::vector{*each.substitute}, &TrialRow::faults);
    if (row != answer.rows.end())
      answer.equivalents.push_back({choices.name_of(each.schedule), row->name, position++});
  }
  std::ranges::stable_sort(answer.rows, {}, [&](const TrialRow& row) {
    return ranks.contains(row.faults) ? ranks.at(row.faults) : ranks.size();
  });
}

}  // namespace

void add_untested(const TrialOptions& options, const History& history, TrialAnswer& answer) {
  if (!history.is_counted) return;
  const Choices choices(options, history);
  std::vector<std::string>& gaps = answer.not_tested;
  if (!options.fault.empty()) {
    gaps.emplace_back("all other faults (remove --fault)");
    return add_untested_requests(choices, answer);
  }
  arrange_rows(choices, answer);
  if (!answer.equivalents.empty())
    answer.add_standing_limit(counted(answer.equivalents.size(), "fault") +
                              " for which an equivalent one ran (add --exhaustive)");
  add_omitted_runs(choices, answer);
  add_unsent_workloads(choices, answer);
  add_unsupported(choices, answer);
  add_untested_requests(choices, answer);
}

}  // namespace ackboard::trial
