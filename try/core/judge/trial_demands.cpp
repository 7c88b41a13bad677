#include "try/core/judge/trial_demands.hpp"

#include <sstream>

#include "io/text/unit_text.hpp"
#include "try/core/compare/effects.hpp"
#include "try/core/compare_rule.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

void add_contract_demands(const TrialOptions& options, TrialSummary& summary) {
  Contract contract;
  read_contract(options.setting("contract"), contract);
  for (const ContractEffect& each : contract.effects)
    summary.checks.insert("the contract's effect " + each.place.text() + ": " +
                          (each.number ? number_text(*each.number) : each.value));
  for (const Acceptance& each : contract.accepted) {
    for (const Allowance kind : each.kinds)
      summary.exemptions.insert("the difference " + each.place.text() + ": " + name_of(kind));
  }
  const CompareRule rule(options.setting("compare"));
  for (const CompareRule::Entry& each : rule.entries())
    (each.is_compared ? summary.checks : summary.exemptions)
        .insert((each.is_compared ? "--compare " : "--compare not ") + each.pattern);
}

void add_fault_demands(const TrialOptions& options, TrialSummary& summary) {
  for (const std::string name : {"skip", "stateless", "key"}) {
    std::istringstream list(options.setting(name));
    for (std::string item; std::getline(list >> std::ws, item, ',');) {
      if (!item.empty()) summary.exemptions.insert(("--" + name + " ").append(item));
    }
  }
  if (!options.fault.empty()) summary.exemptions.insert("--fault " + options.fault);
  if (options.is_quick) summary.exemptions.emplace("--quick");
  if (options.replicas == 1) summary.exemptions.emplace("--replicas 1");
  if (options.replicas == 2) summary.checks.emplace("--replicas 2");
  if (options.most_faults > 1) summary.checks.emplace("--faults 2");
}

void add_amount_demands(const TrialOptions& options, TrialSummary& summary) {
  const auto add = [&](std::string option, const std::string& amount) {
    summary.checks.insert(option.append(kAtLeast).append(amount));
  };
  const auto in_seconds = [](auto time) {
    return number_text(std::chrono::duration<double>(time).count()) + " s";
  };
  add("--jobs", std::to_string(options.jobs));
  add("--wait", in_seconds(options.wait));
  add("--watch", in_seconds(options.watch));
  const auto outage = parse_duration(options.setting("outage"));
  add("--outage", outage ? in_seconds(*outage) : in_seconds(std::chrono::minutes(1)));
  // A longer horizon allows a later recovery, and a shorter one misses a later duplicate.
  if (const std::string horizon = options.setting("horizon"); !horizon.empty()) {
    summary.checks.insert("--horizon " + horizon);
    summary.exemptions.insert("--horizon " + horizon);
  }
}

}  // namespace

TrialSummary demands_of(const TrialOptions& options, const History& history) {
  TrialSummary summary;
  summary.source = source_of(options).selector.name;
  summary.fingerprints = options.fingerprints;
  for (const std::string name : {"contract", "database", "emulator", "smtp", "worker", "sequence", "older",
                                 "account", "objects", "every", "exhaustive", "fresh"}) {
    if (!options.setting(name).empty()) summary.checks.insert("--" + name);
  }
  for (const std::string name : {"final-status", "event", "github", "shopify"}) {
    if (!options.setting(name).empty()) summary.checks.insert("--" + name + " " + options.setting(name));
  }
  if (history.traits.replica_fails) summary.exemptions.emplace("a second process that does not start");
  // A response file can declare that a host's requests are no effects.
  for (const auto& mock : options.pairs("mock")) {
    const auto is_to_host = [&](const std::string& each) { return each.find(mock.first) != each.npos; };
    if (std::ranges::any_of(history.baseline.operations, is_to_host))
      summary.checks.insert("an effect at " + mock.first);
  }
  for (const std::string name : {"may-refuse", "real-time"}) {
    if (!options.setting(name).empty()) summary.exemptions.insert("--" + name);
  }
  for (const std::string name : {"proxy", "mock"}) {
    for (const auto& each : options.pairs(name)) summary.checks.insert("--" + name + " " + each.first);
  }
  for (const EffectCommand& command : effect_commands(options)) summary.checks.insert(command.title());
  for (const std::string& operation : history.traits.repeatable_operations) {
    summary.exemptions.insert("repeats of " + operation + " after an interruption");
    if (!history.traits.mail_like_operations.contains(operation))
      summary.exemptions.insert("any repeat of " + operation);
  }
  add_contract_demands(options, summary);
  add_fault_demands(options, summary);
  add_amount_demands(options, summary);
  return summary;
}

}  // namespace ackboard::trial
