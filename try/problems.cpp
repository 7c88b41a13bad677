#include "try/problems.hpp"

#include <algorithm>

#include "try/core/faults.hpp"

namespace ackboard::trial {
namespace {

// A crash, a shutdown and a connection reset all interrupt the work.
bool is_same_trouble(const TrialRow& one, const TrialRow& other) {
  const auto trouble_in = [](const TrialRow& row) -> std::string {
    const std::string family = row.families.empty() ? "" : row.families.back();
    return family == "shutdown" || family.starts_with("cut of ") ? "crash" : family;
  };
  return trouble_in(one) == trouble_in(other);
}

// Whether `harder` is `simpler`, or sends the same messages and adds a race, a crash or equal times.
bool builds_on(const TrialFault& harder, const TrialFault& simpler) {
  std::string order_in_turn(message_order(harder));
  std::ranges::replace(order_in_turn, '+', '-');
  const FaultKind& kind = kind_of(simpler.action);
  return harder == simpler ||
         (!kind.has_moves() && !kind.is_in_same_second && kind_of(harder.action).workload == kind.workload &&
          order_in_turn == message_order(simpler));
}

}  // namespace

bool only_repeats(const TrialRow& harder, const TrialRow& simpler) {
  const auto has_it = [&](const TrialFault& each) { return builds_on(each, simpler.faults.front()); };
  return simpler.faults.size() == 1 && harder.damage == simpler.damage &&
         std::ranges::any_of(harder.faults, has_it);
}

bool is_same_problem(const Cause& one, const TrialRow& its_run, const Cause& other,
                     const TrialRow& other_run) {
  if (only_repeats(other_run, its_run)) return true;
  // A run without a known cause joins one in which the same kind of thing happened.
  if (other.fixes.empty() ? !is_same_trouble(its_run, other_run)
                          : one.fixes.empty() || one.ids.front() != other.ids.front())
    return false;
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
    const auto same = std::ranges::find_if(problems, [&](const Cause& each) {
      const auto is_repeated = [&](const TrialRow* simpler) { return only_repeats(*row, *simpler); };
      return is_same_problem(each, *each.runs.front(), cause, *row) ||
             std::ranges::any_of(each.runs, is_repeated);
    });
    if (same == problems.end()) {
      problems.push_back(std::move(cause));
    } else {
      same->runs.push_back(row);
    }
  }
  return problems;
}

}  // namespace ackboard::trial
