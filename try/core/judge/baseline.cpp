// Learns from the fault-free runs what every payment must do, and checks that those runs are right
// themselves.
#include "try/core/judge/baseline.hpp"

#include <algorithm>
#include <expected>
#include <format>
#include <ranges>

#include "io/text/quoted_text.hpp"
#include "try/core/compare/effects.hpp"
#include "try/core/compare/standard.hpp"
#include "try/core/guess/early_work.hpp"
#include "try/core/guess/first_effects.hpp"
#include "try/core/guess/operations.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/compare_entries.hpp"
#include "try/core/judge/coverage.hpp"
#include "try/core/judge/findings.hpp"
#include "try/core/judge/message_effects.hpp"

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
                        : ", and no total that changes.");
  }
  const std::string command = effect.kind == Effect::Kind::count ? "--effect " + effect.name : "--effects";
  return "the " + command + " command counted " + payment + " " + times_text(count) + " (expected once)." +
         (count > 1 ? " If these are different effects, give each its own --effect NAME=COMMAND." : "");
}

// The comparison asks about requests that vary. Identical ones, and payments that vary, are right only if the
// contract says so.
bool is_left_to_contract(const History& history, const std::string& operation) {
  const Standard& standard = *history.baseline.standard;
  const auto names_it = [&](const auto& entry) { return entry.place.name == operation; };
  if (std::ranges::any_of(standard.contract.effects, names_it)) return true;
  if (!history.has_contract && is_payment_operation(operation)) return false;
  const auto habit = standard.own.find({kRequestStore, operation});
  if (habit == standard.own.end() || habit->second.unread.contains("")) return true;
  return std::ranges::none_of(habit->second.step.added, [](const auto& each) { return each.second > 1; });
}

// Different operations at one path are legal, such as transfers to two sellers. Identical ones are not.
std::uint32_t most_copies(const Job& job, const std::string& operation) {
  std::ptrdiff_t copies = 0;
  if (const auto sent = job.charges.find(operation); sent != job.charges.end()) {
    for (const Values& terms : sent->second)
      copies = std::max(copies, std::ranges::count(sent->second, terms));
  }
  return static_cast<std::uint32_t>(copies);
}

std::expected<void, std::string> check_operation_count(const History& history, const std::string& operation,
                                                       const Job& job) {
  if (is_left_to_contract(history, operation)) return {};
  const std::string start = job.name() + " was " + charge_verb(history, operation) + " ";
  const std::string advice = is_payment_operation(operation)
                                 ? ""
                                 : ". If that request moves no money, add --compare \"not " + operation + '"';
  const std::uint32_t count = count_of(job.charges, operation);
  const std::uint32_t usual = std::max(1U, count_of(history.fault_free().jobs.front().charges, operation));
  if (count < usual && !history.traits.charges_name_jobs)
    return std::unexpected(
        std::format("{} sent {} {}, and payment 1 {}. If your consumer sends that request while it starts, "
                    "mark the end of its start with --ready",
                    job.name(), operation, times_text(count), times_text(usual)));
  if (count != usual)
    return std::unexpected(
        std::format("{}{} (expected {}){}", start, times_text(count), times_text(usual), advice));
  const std::uint32_t copies = most_copies(job, operation);
  if (copies > 1)
    return std::unexpected(std::format("{}{} (expected once){}", start, times_text(copies), advice));
  return {};
}

Contract given_contract(const TrialOptions& options) {
  Contract contract;
  read_contract(options.setting("contract"), contract);
  return contract;
}

}  // namespace

bool has_effect(const TrialOptions& options, const History& history, const Job& job) {
  if (!given_contract(options).effects.empty()) return true;  // their absence is a failure
  // The reason why a store cannot be read is known at the end of the run.
  return !job.charges.empty() || job.mails > 0 || !job.messages.empty() ||
         !changed_places(history, {job.id, 0}).empty() || job.seen.contains(MomentKind::committed) ||
         job.seen.contains(MomentKind::written) || job.seen.contains(MomentKind::called);
}

bool awaits_effect(const TrialOptions& options, const History& history, const Job& job) {
  const Contract contract = given_contract(options);
  if (contract.effects.empty()) return seems_unfinished(history, job);
  // The handler of an exercise has done its work unless it stored the job for a relay. A timer
  // shows in the watch after the run.
  if (!options.setting("exercise").empty() && !job.seen.contains(MomentKind::written) &&
      !job.sights.empty() && job.sights.back().kind == MomentKind::settled)
    return false;
  const Run& run = history.fault_free();
  return absent_effects(contract, history, job) >
         (job.number == 1 ? 0 : absent_effects(contract, history, run.jobs.front()));
}

std::string nothing_to_compare(const History& history) {
  std::string text =
      "there is nothing to count: your consumer sent no write to PAYMENTS_URL or to a host of --mock, "
      "published no message, and changed nothing in SQLite or behind --database, --emulator or a --proxy for "
      "Redis.";
  std::vector<std::string> of_first;
  for (const auto& each : history.fault_free().jobs.front().charges) {
    if (!history.fault_free().jobs.back().charges.contains(each.first)) of_first.push_back(each.first);
  }
  if (!of_first.empty())
    text = "there is nothing to count: only the first payment sent " + listed(of_first) +
           ", and the others had no effect of their own.";
  for (const auto& [place, reason] : history.stores.unread)
    text += " Ackboard could not read " + (place.name.empty() ? "" : place.name + " in ") + place.store +
            " (" + reason + ").";
  return text +
         " A file counts only if each payment creates one or appends a line. For any other store, add an "
         "--effects command that prints a payment ID and a count on each line.";
}

bool needs_fault_free_run(const History& history) {
  return history.fault_free_runs == 1 ||
         (history.fault_free_runs == 2 && !history.baseline.standard->uneven(history).empty());
}

Baseline baseline_of(const TrialOptions& options, const History& history) {
  const Run& fault_free = history.fault_free();
  const std::shared_ptr<const Standard> standard = standard_of(options, history);
  Baseline baseline{operations_of(fault_free, standard->rule),
                    {},
                    effects_of(options, fault_free),
                    !effect_commands(options).empty() || compares_stores(*standard),
                    fault_free.jobs.back().sights,
                    standard};
  for (const auto& sent : fault_free.jobs.front().messages) {
    if (std::ranges::all_of(fault_free.jobs,
                            [&](const Job& job) { return job.messages.contains(sent.first); }))
      baseline.destinations.push_back(sent.first);
  }
  return baseline;
}

std::map<std::string, PlainDamage> damage_without_fault(const History& history) {
  std::map<std::string, PlainDamage> damage = history.traits.certain_losses;
  if (!history.baseline.standard) return damage;
  for (const Job& job : history.fault_free().jobs) {
    // Requests that name no payment can be counted for the wrong one.
    for (const std::string& operation : history.baseline.operations) {
      const std::uint32_t copies = most_copies(job, operation);
      if (copies > 1 && history.traits.charges_name_jobs && is_payment_operation(operation) &&
          !is_left_to_contract(history, operation))
        damage.try_emplace(operation, PlainDamage::Kind::repeated, job.number,
                           job.name() + " was " + charge_verb(history, operation) + " " + times_text(copies));
    }
    if (job.uncommitted_messages > 0)
      damage.try_emplace(
          "message", PlainDamage::Kind::lost, job.number,
          "a message for " + job.name() +
              " is lost: your consumer published it in an AMQP transaction that it never committed");
  }
  return damage;
}

TrialRow story_without_fault(const History& history) {
  TrialRow row;
  const std::map<std::string, PlainDamage> damage = damage_without_fault(history);
  if (damage.empty()) return row;
  const PlainDamage shown = std::ranges::min(damage | std::views::values, {}, &PlainDamage::kind);
  const Run& run = history.fault_free();
  row.outcome = shown.kind == PlainDamage::Kind::repeated ? Outcome::twice : Outcome::lost;
  row.broken_jobs = {shown.job};
  row.story = run.story;
  if (shown.kind == PlainDamage::Kind::lost_by_early_work)
    mark_early_work(run, run.jobs.at(shown.job - 1), row.story);
  return row;
}

std::expected<void, std::string> check_baseline(const History& history) {
  const Baseline& baseline = history.baseline;
  for (const Job& job : history.fault_free().jobs) {
    for (const std::string& operation : baseline.operations) {
      if (const auto checked = check_operation_count(history, operation, job); !checked)
        return std::unexpected("even without a fault, " + checked.error());
    }
    for (const Effect& effect : baseline.effects) {
      const std::uint32_t count = times_of(effect, baseline, history.fault_free(), job);
      if (count != 1) return std::unexpected("even without a fault, " + effect_error(effect, count, job));
    }
  }
  for (const Job& job : history.runs.at(history.fault_free_runs - 1).jobs) {
    for (const std::string& operation : baseline.operations) {
      if (const auto checked = check_operation_count(history, operation, job); !checked)
        return std::unexpected("in a second process, even without a fault, " + checked.error());
    }
  }
  if (auto checked = check_compare_option(history); !checked) return checked;
  const bool compares = baseline.counts_rows || !baseline.operations.empty() ||
                        !baseline.destinations.empty() || !baseline.effects.empty();
  if (compares || needs_fault_free_run(history)) return {};
  return std::unexpected(nothing_to_compare(history));
}

}  // namespace ackboard::trial
