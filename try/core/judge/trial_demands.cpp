#include "try/core/judge/trial_demands.hpp"

#include <sstream>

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
      summary.exemptions.insert("the accepted difference " + each.place.text() + ": " + name_of(kind));
  }
  const CompareRule rule(options.setting("compare"));
  for (const CompareRule::Entry& each : rule.entries())
    (each.is_compared ? summary.checks : summary.exemptions)
        .insert((each.is_compared ? "--compare " : "--compare not ") + each.pattern);
}

void add_fault_demands(const TrialOptions& options, TrialSummary& summary) {
  std::istringstream skipped(options.setting("skip"));
  for (std::string start; std::getline(skipped >> std::ws, start, ',');) {
    if (!start.empty()) summary.exemptions.insert("--skip " + start);
  }
  if (!options.fault.empty()) summary.exemptions.insert("--fault " + options.fault);
  if (options.is_quick) summary.exemptions.emplace("--quick");
  if (options.replicas == 1) summary.exemptions.emplace("--replicas 1");
  if (options.replicas == 2) summary.checks.emplace("--replicas 2");
  if (options.most_faults > 1) summary.checks.emplace("--faults 2");
  if (options.wait > Millis(0)) summary.checks.emplace("--wait");
  for (std::uint32_t jobs = 2; jobs <= options.jobs; ++jobs)
    summary.checks.insert("payment " + std::to_string(jobs) + " of --jobs");
  if (const std::string horizon = options.setting("horizon"); !horizon.empty())
    summary.exemptions.insert("--horizon " + horizon);
}

}  // namespace

TrialSummary demands_of(const TrialOptions& options, const History& history) {
  TrialSummary summary;
  summary.source = source_of(options).selector.name;
  for (const std::string name : {"contract", "database", "emulator", "smtp", "worker", "sequence", "older",
                                 "account", "every", "strict", "exhaustive", "fresh"}) {
    if (!options.setting(name).empty()) summary.checks.insert("--" + name);
  }
  if (const std::string list = options.setting("final-status"); !list.empty())
    summary.checks.insert("--final-status " + list);
  if (!options.setting("may-refuse").empty()) summary.exemptions.emplace("--may-refuse");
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
  return summary;
}

}  // namespace ackboard::trial
