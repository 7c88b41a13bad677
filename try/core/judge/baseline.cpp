// Learns from the fault-free runs what every payment must do, and checks that those runs are right
// themselves.
#include <algorithm>

#include "io/text/quoted_text.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/guess/coverage.hpp"
#include "try/core/compare/effects.hpp"
#include "try/core/judge/findings.hpp"
#include "try/core/guess/operations.hpp"

namespace ackboard::trial {
namespace {

std::string effect_error(const Effect& effect, std::uint32_t count, const Job& job) {
  const std::string payment = job.name() + " (" + id_text(job.id) + ")";
  if (effect.kind == Effect::Kind::mail) return job.name() + " caused fewer mails than another payment";
  if (effect.kind == Effect::Kind::state) {
    const std::string start =
        "the --state " + effect.name + " command printed " + state_text(effect.name, job) + " for " + payment;
    return start + (job.states.contains(effect.name)
                        ? ", but \"" + effect.value +
                              "\" for another payment. Leave out columns that differ between payments."
                        : ", and no total that changes." + std::string(kWhatToTry));
  }
  const std::string command = effect.kind == Effect::Kind::count ? "--effect " + effect.name : "--effects";
  return "the " + command + " command counted " + payment + " " + times_text(count) + " (expected once)." +
         (count > 1 ? " If these are different effects, give each its own --effect NAME=COMMAND."
                    : kWhatToTry + std::string(" For a balance, use --state. If it declines some payments by "
                                               "design, turn that off for the trial."));
}

// Different operations at one path are legal, such as transfers to two sellers. Identical ones are not.
std::string operation_error(const History& history, const std::string& operation, const Job& job) {
  const std::string start = job.name() + " was " + charge_verb(history, operation) + " ";
  const std::string advice = is_payment_operation(operation)
                                 ? ""
                                 : ". If that request moves no money, add --compare \"not " + operation + '"';
  const std::uint32_t count = count_of(job.charges, operation);
  const std::uint32_t usual = std::max(1U, count_of(history.fault_free().jobs.front().charges, operation));
  if (count != usual) return start + times_text(count) + " (expected " + times_text(usual) + ")" + advice;
  std::uint32_t copies = 0;
  for (const Values& terms : job.charges.at(operation))
    copies =
        std::max(copies, static_cast<std::uint32_t>(std::ranges::count(job.charges.at(operation), terms)));
  return copies > 1 ? start + times_text(copies) + " (expected once)" + advice : "";
}

// The places that the job has changed so far and that are no bookkeeping.
std::map<StorePlace, PlaceRole> changed_places(const TrialOptions& options, const History& history,
                                               const Owners& owners) {
  const CompareRule rule(options.setting("compare"));
  std::map<StorePlace, PlaceRole> places;
  for (const auto& each : sum_of_changes(history.fault_free(), owners)) {
    const bool has_forced_column = std::ranges::any_of(each.second.columns, [&](const auto& column) {
      return rule.says(each.first.name, column.first).value_or(false);
    });
    const PlaceRole role =
        has_forced_column ? PlaceRole::business : role_in(history, rule, each.first, each.second);
    if (role != PlaceRole::bookkeeping) places[each.first] = role;
  }
  return places;
}

}  // namespace

bool has_effect(const TrialOptions& options, const History& history, const Job& job) {
  // The reason why a store cannot be read is known at the end of the run.
  return !job.charges.empty() || job.mails > 0 || !job.messages.empty() ||
         !changed_places(options, history, {job.id, 0}).empty() || job.seen.contains(MomentKind::committed) ||
         job.seen.contains(MomentKind::written) || job.seen.contains(MomentKind::called);
}

bool awaits_effect(const TrialOptions& options, const History& history, const Job& job) {
  const Job& first = history.fault_free().jobs.front();
  if (!job.charges.empty() || job.mails > 0) return false;
  if (&job != &first) {
    return !first.charges.empty() || first.mails > 0 || job.messages.size() < first.messages.size() ||
           changed_places(options, history, {job.id}).size() <
               changed_places(options, history, {first.id}).size();
  }
  const bool is_pending = std::ranges::any_of(history.fault_free().stores.rows, [&](const RowChange& row) {
    return row.owner == job.id &&
           (has_word(row.place.name, " outbox queue job task ") ||
            std::ranges::any_of(row.after, [](const auto& column) { return means_pending(column.second); }));
  });
  return job.messages.empty() && (is_pending || changed_places(options, history, {job.id, 0}).empty());
}

std::string nothing_to_compare(const History& history) {
  std::set<std::string> changed;
  std::string of_payment;  // the table that most likely stores the message: once, and with all its fields
  std::pair<bool, std::size_t> best;
  for (const RowChange& row : history.fault_free().stores.rows) {
    changed.insert(row.place.name);
    const std::pair rank(!has_word(row.place.name, " audit log attempt history state "), row.after.size());
    if (row.owner == 0 || !row.before.empty() || rank <= best) continue;
    best = rank;
    of_payment = row.place.name;
  }
  std::string text =
      "there is nothing to count: your consumer sent no write to PAYMENTS_URL or to a host of --mock, "
      "published no message, and "
      "changed no "
      "business data in SQLite or behind --database or a --proxy for Redis.";
  if (!changed.empty())
    text +=
        " Ackboard ignored its changes in " + listed({changed.begin(), changed.end()}) + " as bookkeeping. " +
        (of_payment.empty() ? "To compare a table, add --compare NAME."
                            : "If storing the message is its work, add --compare \"" + of_payment + "\".");
  for (const auto& [place, reason] : history.stores.unread)
    text += " Ackboard could not read " + place_text(place) + " (" + reason + ").";
  text += " For any other store, add an --effects command that prints a payment ID and a count on each line.";
  if (!of_payment.empty()) return text;
  return text +
         " If your consumer ignores this kind of event, choose another with --event or --payload, or change "
         "its fields with --objects.";
}

bool needs_fault_free_run(const History& history) {
  if (history.fault_free_runs == 1) return !history.fault_free().stores.rows.empty();
  return history.fault_free_runs == 2 && history.baseline.stores->has_uneven_changes;
}

Baseline baseline_of(const TrialOptions& options, const History& history) {
  const Run& fault_free = history.fault_free();
  ExpectedState stores = expected_state_of(options, history);
  Baseline baseline{operations_of(fault_free, stores.rule),
                    {},
                    effects_of(options, fault_free),
                    !effect_commands(options).empty() || stores.compares_anything(),
                    fault_free.jobs.back().sights};
  for (const auto& sent : fault_free.jobs.front().messages) {
    if (std::ranges::all_of(fault_free.jobs,
                            [&](const Job& job) { return job.messages.contains(sent.first); }))
      baseline.destinations.push_back(sent.first);
  }
  stores.has_other_effects =
      !baseline.operations.empty() || !baseline.destinations.empty() || !baseline.effects.empty();
  baseline.stores = std::make_shared<const ExpectedState>(std::move(stores));
  return baseline;
}

std::string baseline_error(const History& history) {
  const Baseline& baseline = history.baseline;
  for (const Job& job : history.fault_free().jobs) {
    for (const std::string& operation : baseline.operations) {
      if (const std::string error = operation_error(history, operation, job); !error.empty())
        return "even without a fault, " + error;
    }
    for (const Effect& effect : baseline.effects) {
      const std::uint32_t count = times_of(effect, baseline, history.fault_free(), job);
      if (count != 1) return "even without a fault, " + effect_error(effect, count, job);
    }
    if (job.uncommitted_messages > 0)
      return "even without a fault, a message for " + job.name() +
             " is lost: your consumer published it in an AMQP transaction that it never committed";
  }
  for (const Job& job : history.runs.at(history.fault_free_runs - 1).jobs) {
    for (const std::string& operation : baseline.operations) {
      if (const std::string error = operation_error(history, operation, job); !error.empty())
        return "in a second process, even without a fault, " + error;
    }
  }
  if (std::string error = compare_option_error(history); !error.empty()) return error;
  const bool compares = baseline.counts_rows || !baseline.operations.empty() ||
                        !baseline.destinations.empty() || !baseline.effects.empty();
  return compares || needs_fault_free_run(history) ? "" : nothing_to_compare(history);
}

}  // namespace ackboard::trial
