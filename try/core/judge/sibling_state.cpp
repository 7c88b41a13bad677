#include "try/core/judge/sibling_state.hpp"

#include "io/text/quoted_text.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/compare/sibling_events.hpp"
#include "try/core/guess/guessed_state.hpp"
#include "try/core/judge/contract_state.hpp"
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

class SiblingState : public EndState {
 public:
  SiblingState(const History& history, const Run& run, std::unique_ptr<EndState> usual)
      : history_(history), run_(run), usual_(std::move(usual)) {}

  // A repeated request or mail is damage with or without a contract.
  void judge_sends(const Job& job, Damages& damages) override { repeats_->judge_sends(job, damages); }

  std::vector<const Effect*> judge_decline(const Job& /*job*/, Damages& /*damages*/) override { return {}; }

  Differences judge_stores(Damages& damages) override {
    Damages unused;
    Differences differences = repeats_->judge_stores(unused);
    std::erase_if(differences, [this](const Difference& each) {
      return !history_.has_contract && !is_clear_repeat(history_, run_, each);
    });
    add_store_damage(damages, differences, run_);
    if (!history_.baseline.standard) return differences;
    for (const ContractEffect& effect : history_.baseline.standard->contract.effects) {
      if (is_prevented(history_, effect, run_))
        add_damage(damages,
                   Damage{Harm::missing_effect, "given its effect on " + effect.place.text()}.at(
                       effect.place.text()),
                   &run_.jobs.front());
    }
    return differences;
  }

  // A sibling may rightly change what the first event wrote. The first job also stands for the shared rows.
  [[nodiscard]] std::set<std::string> awaited(const Job& job, bool knows_rows) const override {
    if (job.number == 1 && run_.has_hit() && !(knows_rows && lacks_shared_change(history_, run_))) return {};
    return usual_->awaited(job, knows_rows);
  }

  [[nodiscard]] bool has_wrong_request(const Job& job) const override {
    Damages damages;
    repeats_->judge_sends(job, damages);
    return !damages.empty();
  }

  [[nodiscard]] bool compares(const StorePlace& place, bool is_shared) const override {
    return usual_->compares(place, is_shared);
  }

 private:
  const History& history_;
  const Run& run_;
  std::unique_ptr<EndState> usual_, repeats_ = contract_state(history_, run_);
};

}  // namespace

std::unique_ptr<EndState> sibling_state(const History& history, const Run& run,
                                        std::unique_ptr<EndState> usual) {
  return std::make_unique<SiblingState>(history, run, std::move(usual));
}

void note_prevented_effects(const History& history, TrialAnswer& answer) {
  for (const Run& run : finished_runs(history)) {
    const auto row = std::ranges::find(answer.rows, run.faults, &TrialRow::faults);
    if (row == answer.rows.end() || row->outcome != Outcome::holds) continue;
    std::vector<std::string> places;
    for (const ObservedEffect& each : answer.effects) {
      if (each.entry && is_prevented(history, *each.entry, run)) places.push_back(each.entry->place.text());
    }
    if (places.empty()) continue;
    answer.assumptions.push_back("another event of the purchase may prevent the effect on " + listed(places));
    answer.notes.push_back("Under \"" + row->name + "\", the purchase lacked its effect on " +
                           listed(places) + ". That fails if the contract lists the effect.");
    return;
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
