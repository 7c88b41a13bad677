// A review changes the contract after the trial, and needs no second trial for the verdict.
#include "try/core/compare/standard.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/plan/planner.hpp"
#include "try/locations/places.hpp"
#include "try/secrets/secrets.hpp"

namespace ackboard::trial {

TrialAnswer judge_again(const TrialOptions& options, History history, const TrialAnswer& first) {
  history.baseline.standard = standard_of(options, history);
  TrialAnswer answer = check_history(options, history);
  add_untested(options, history, answer);
  static_cast<Ending&>(answer) = first;
  answer.faults =
      first.faults - first.rows.size() - first.pairs.size() + answer.rows.size() + answer.pairs.size();
  add_places(answer, first.located_runs);
  hide_secrets(options, answer);
  return answer;
}

}  // namespace ackboard::trial
