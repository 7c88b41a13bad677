#include "try/core/judge/sibling_state.hpp"

#include "try/core/compare/sibling_events.hpp"
#include "try/core/guess/guessed_state.hpp"
#include "try/core/judge/contract_state.hpp"

namespace ackboard::trial {
namespace {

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

std::string gap_in_other_types(const History& history, const Run& run, const TrialRow& row) {
  const std::string subject = "the other events of one purchase";
  if (ignores_event_types(history)) return subject + " (your consumer ignores the type)";
  const bool is_judged = row.outcome == Outcome::twice || (row.outcome == Outcome::holds && run.has_hit());
  return is_judged ? "" : subject + " (your consumer stopped at an event of another type)";
}

}  // namespace ackboard::trial
