#include "try/problems.hpp"

#include <algorithm>

namespace ackboard::trial {

bool is_same_problem(const Cause& one, const TrialRow& its_run, const Cause& other,
                     const TrialRow& other_run) {
  // A text without a fix only tells what happened in one run.
  if (one.fixes != other.fixes || (!one.fixes.empty() && one.text != other.text)) return false;
  const auto is_shared = [&](const DamagedPlace& each) {
    return each.stake == stake_of(other_run) && its_run.damage.contains(each);
  };
  return its_run.damage == other_run.damage ||
         (stake_of(its_run) == stake_of(other_run) && std::ranges::any_of(other_run.damage, is_shared));
}

std::vector<Cause> problems_of(const TrialAnswer& answer) {
  std::vector<Cause> problems;
  for (const TrialRow* const row : failures_of(answer)) {
    Cause cause = cause_of_failure(answer, *row);
    const auto same = std::ranges::find_if(
        problems, [&](const Cause& each) { return is_same_problem(each, *each.runs.front(), cause, *row); });
    if (same == problems.end()) {
      problems.push_back(std::move(cause));
    } else {
      same->runs.push_back(row);
    }
  }
  return problems;
}

}  // namespace ackboard::trial
