#include "sim/goals.hpp"

#include <algorithm>
#include <array>

#include "sim/board.hpp"

namespace ackboard {
namespace {

constexpr std::array<ImpliedGoal, 7> kImplied{{
    {"applied", "every job must be applied", "\"applied\": \"at least %\""},
    {"settled", "the run must finish by itself, because nothing after its end is checked",
     "\"settled\": \"any\""},
    {"false_failures", "a job that took effect must not be reported to its user as failed",
     "\"false_failures\": \"any\""},
    {"stale", "each entity must end with the value of its newest event", "\"stale\": \"any\""},
    {"wrong_totals", "each total must have one amount for each applied job", R"("wrong_totals": "any")"},
    {"below_minimum", "no total may fall below the minimum", R"("below_minimum": "any")"},
    {"wrong_outcomes", "each job must end in an allowed state", R"("wrong_outcomes": "any")"},
}};

}  // namespace

bool Goal::is_never_met() const {
  const UnitRange range = range_of(measure->unit);
  if (most && (*most < range.least || (*most == range.least && !most_allowed))) return true;
  return least && (*least > range.most || (*least == range.most && !least_allowed));
}

bool Goal::is_always_met() const {
  const UnitRange range = range_of(measure->unit);
  return !is_any() && range.always_exists && met_by(range.least) && met_by(range.most);
}

bool Goal::is_always_met(const Board& board) const {
  const bool counts_jobs = measure->counted == "jobs" && !is_any();
  return is_always_met() || (counts_jobs && met_by(0) && met_by(board.jobs));
}

bool Goal::met_by(std::optional<std::int64_t> value) const {
  if (is_any()) return true;
  if (!value) return false;
  if (least && (*value < *least || (*value == *least && !least_allowed))) return false;
  if (most && (*value > *most || (*value == *most && !most_allowed))) return false;
  return true;
}

void add_implied_goals(std::vector<Goal>& goals, const Board& board) {
  const bool accepts_undone = std::any_of(
      goals.begin(), goals.end(), [](const Goal& goal) { return goal.measure->told_by == ToldBy::undone; });
  for (const ImpliedGoal& implied : kImplied) {
    const MeasureKind* measure = find_measure_kind(implied.measure);
    if (implied.measure == "stale" && !board.has_versions) continue;
    if (implied.measure == "wrong_totals" && board.total_rows == 0) continue;
    if (implied.measure == "below_minimum" && !board.has_minimum) continue;
    if (implied.measure == "wrong_outcomes" && !board.judges_outcomes) continue;
    if (implied.measure == "applied" && !board.outcomes.empty()) continue;
    const bool must_be_zero = implied.measure != "applied" && implied.measure != "settled";
    // A bound on the other side says nothing: at most 20 jobs applied would let none pass.
    const bool is_written = std::any_of(goals.begin(), goals.end(), [&](const Goal& goal) {
      const bool bounds = must_be_zero ? goal.most.has_value() : goal.least.has_value();
      return goal.measure == measure && (bounds || goal.is_any());
    });
    if (is_written) continue;
    Goal goal{.measure = measure, .least = {}, .most = {}, .text = {}, .is_implied = true};
    if (implied.measure == "applied") goal.least = board.jobs;
    if (implied.measure == "applied" && (accepts_undone || board.has_minimum))
      goal.measure = &applied_or_withdrawn(accepts_undone);
    if (implied.measure == "settled") goal.least = goal.most = 1;
    if (must_be_zero) goal.least = goal.most = 0;
    goals.push_back(std::move(goal));
  }
}

const ImpliedGoal& implied_goal_on(const MeasureKind& measure) {
  return *std::find_if(kImplied.begin(), kImplied.end(),
                       [&measure](const ImpliedGoal& each) { return each.measure == measure.name; });
}

}  // namespace ackboard
