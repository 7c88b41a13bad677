#include "try/core/judge/sibling_state.hpp"

#include "io/text/quoted_text.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/compare/sibling_events.hpp"
#include "try/core/judge/message_effects.hpp"

namespace ackboard::trial {
namespace {

bool has_early_sibling(const Run& run) {
  return run.has_hit() && !run.is_stuck && !run.awaits_retry && !run.faults.empty() &&
         kind_of(run.faults.front().action).form_of == FaultAction::sibling_events;
}

// An effect with a selector is left out, because each type may describe the purchase in its own words.
bool is_prevented(const History& history, const ContractEffect& effect, const Run& run) {
  const auto accepts_loss = [&](const Acceptance& each) {
    return each.kinds.contains(Allowance::missing) && each.place.name == effect.place.name;
  };
  return has_early_sibling(run) && !effect.place.selects_value() &&
         std::ranges::none_of(history.baseline.standard->contract.accepted, accepts_loss) &&
         falls_short(history, effect, run);
}

}  // namespace

void add_prevented_effects(const History& history, const Run& run, Damages& damages) {
  if (!run.has_other_types() || !history.baseline.standard) return;
  for (const ContractEffect& effect : history.baseline.standard->contract.effects) {
    if (is_prevented(history, effect, run))
      add_damage(
          damages,
          Damage{Harm::missing_effect, "given its effect on " + effect.place.text()}.at(effect.place.text()),
          &run.jobs.front());
  }
}

void assume_prevented_effects(const History& history, const TrialAnswer& answer,
                              TrialAssumptions& assumptions) {
  for (const Run& run : finished_runs(history)) {
    const auto row = std::ranges::find(answer.rows, run.faults, &TrialRow::faults);
    if (row == answer.rows.end() || row->outcome != Outcome::holds) continue;
    for (const ObservedEffect& each : answer.effects) {
      if (!each.entry || !is_prevented(history, *each.entry, run)) continue;
      const std::string place = each.entry->place.text();
      assumptions.try_emplace("sibling:" + place,
                              Assumption{"another event of the purchase may prevent the effect on " + place +
                                             ", as under \"" + row->name + '"',
                                         "If the purchase must have that effect, list it in the contract."});
    }
  }
}

std::string gap_in_other_types(const History& history, const Run& run, const TrialRow& row) {
  const std::string subject = "the other events of one purchase";
  if (ignores_event_types(history)) return subject + " (your consumer ignores the type)";
  const bool is_judged = row.outcome == Outcome::twice ||
                         (row.outcome == Outcome::lost && has_early_sibling(run)) ||
                         (row.outcome == Outcome::holds && run.has_hit());
  return is_judged ? "" : subject + " (your consumer stopped at an event of another type)";
}

}  // namespace ackboard::trial
