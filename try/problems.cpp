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

// 0 if one of its runs needs no interruption, 1 if an error is enough, and 2 if each needs a crash.
int least_interruption(const Cause& problem) {
  const auto interruption_in = [](const TrialRow* row) {
    int most = 0;
    for (const TrialFault& fault : row->faults) {
      const FaultKind& kind = kind_of(fault.action);
      if (kind.makes(Move::cut) || kind.makes(Move::fail)) most = std::max(most, 1);
      if (kind.makes(Move::kill) || kind.makes(Move::kill_child) || kind.makes(Move::terminate)) most = 2;
    }
    return most;
  };
  return interruption_in(*std::ranges::min_element(problem.runs, {}, interruption_in));
}

// A result has a verb for a request, a mail, a message and a delivery, but may leave out a table.
bool is_named_in_result(const DamagedPlace& damage, const TrialRow& row) {
  const std::string name = damage.place.substr(0, damage.place.find('['));
  return row.damage.size() == 1 || damage.stake == Stake::mail || name == "delivery" ||
         name.find_first_of("/ ") != name.npos ||
         row.found.find(name.substr(name.find(':') + 1)) != name.npos;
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
  std::set<DamagedPlace> shown;
  for (const TrialRow* const row : failures_of(answer)) {
    Cause cause = cause_of_failure(answer, *row);
    const auto same = std::ranges::find_if(problems, [&](const Cause& each) {
      const auto is_repeated = [&](const TrialRow* simpler) { return only_repeats(*row, *simpler); };
      return is_same_problem(each, *each.runs.front(), cause, *row) ||
             std::ranges::any_of(each.runs, is_repeated);
    });
    if (same != problems.end() && std::ranges::includes(shown, row->damage)) {
      same->runs.push_back(row);
      continue;
    }
    for (const DamagedPlace& each : row->damage) {
      if (shown.insert(each).second && !is_named_in_result(each, *row))
        cause.unnamed_damage.push_back(each.place + " (" + each.kind + ")");
    }
    problems.push_back(std::move(cause));
  }
  std::ranges::stable_sort(problems, {}, [&](const Cause& each) {
    return std::pair(gravity_of(answer, *each.runs.front()), least_interruption(each));
  });
  return problems;
}

const TrialRow* first_failure(const TrialAnswer& answer) {
  const std::vector<Cause> problems = problems_of(answer);
  return problems.empty() ? nullptr : problems.front().runs.front();
}

std::vector<Cause> causes_of(const TrialAnswer& answer) {
  std::vector<Cause> causes;
  std::vector<const TrialRow*> failures = failures_of(answer);
  std::ranges::stable_partition(failures, std::bind_front(std::equal_to(), first_failure(answer)));
  for (const TrialRow* const row : failures) {
    const Cause cause = cause_of_failure(answer, *row);
    const auto same = std::ranges::find_if(
        causes, [&](const Cause& each) { return each.text == cause.text && each.fixes == cause.fixes; });
    if (same == causes.end()) {
      causes.push_back(cause);
    } else {
      same->runs.push_back(row);
    }
  }
  return causes;
}

std::vector<const TrialRow*> unconfirmed_damage(const TrialAnswer& answer) {
  std::vector<const TrialRow*> runs = runs_of(answer), open;
  std::set<DamagedPlace> shown;
  for (const TrialRow* const row : runs) {
    if (is_break(row->outcome) || row->is_known) shown.insert(row->damage.begin(), row->damage.end());
  }
  std::ranges::stable_sort(runs, {}, [](const TrialRow* row) { return stake_of(*row); });
  for (const TrialRow* const row : runs) {
    if (!is_failure(answer) || !is_new_doubt(*row) || std::ranges::includes(shown, row->damage)) continue;
    shown.insert(row->damage.begin(), row->damage.end());
    open.push_back(row);
  }
  return open;
}

}  // namespace ackboard::trial
