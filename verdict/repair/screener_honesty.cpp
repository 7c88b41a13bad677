// The screener's checks that a design does not merely hide, postpone or wait out its failure.
#include <algorithm>

#include "io/text/layout.hpp"
#include "verdict/repair/carry_over.hpp"
#include "verdict/repair/out_of_reach.hpp"
#include "verdict/repair/screener.hpp"
#include "verdict/repair/waits.hpp"
#include "verdict/search/recovery.hpp"

namespace ackboard {

const TriedDesign& Screener::original_design() {
  if (!original_design_)
    original_design_ = TriedDesign{original_, variant_to_search(original_, options_.keeps_faults)};
  return *original_design_;
}

Scope Screener::smallest_scope(const TriedDesign& design) {
  for (const Scope scope : {scope_of_first(design.searched.board, 1), small_}) {
    if (in_scope(design, scope) != nullptr) return scope;
  }
  return {};
}

SearchResult Screener::force_recoveries(const Variant& variant, ReachLog& reached, bool ends_at_violation) {
  SearchOptions options = options_for(variant, options_.search);
  options.most_faults = 1;
  options.event_limit =
      3 * limited_options(variant).event_limit;  // a declined charge may be retried for ever
  options.ends_at_violation = ends_at_violation;
  options.reached = &reached;
  return search_recovery(variant.board, goals_of_pass(variant), options, failing_steps_of(variant));
}

Screening Screener::search_recoveries(const TriedDesign& design, ReachLog& reached) {
  Screening screening{.passes = true};
  if (has_recovery(design.searched)) {
    const Scope scope = smallest_scope(design);
    const Variant& variant = *in_scope(design, scope);
    screening = learn(variant, goals_of_pass(variant),
                      {force_recoveries(variant, reached, options_.tolerated_in_search.empty())}, scope);
    screening.passes = screening.passes && !hides_recovery(variant, reached);
  }
  screening.passes = screening.passes &&
                     !has_disabled_step(original_.board, design.searched.board, reached.sum()) &&
                     !skips_work(design);
  return screening;
}

// Loose goals may allow a condition that skips a step of every job.
bool Screener::skips_work(const TriedDesign& design) {
  if (!design.searched.board.has_conditions) return false;
  const Scope scope = smallest_scope(design);
  const auto applies_any = [&](const TriedDesign& each) {
    const Variant* variant = in_scope(each, scope);
    return variant != nullptr &&
           Simulation(variant->board)
                   .run({.seed = options_.search.seed, .event_limit = limited_options(*variant).event_limit})
                   .applied > 0;
  };
  return !applies_any(design) && applies_any(original_design());
}

// A recovery that the assumed faults no longer reach has to pass under the longer faults that do.
bool Screener::hides_recovery(const Variant& variant, ReachLog& reached) {
  if (!original_reach_) {
    ReachLog log(original_.board.parts.size());
    force_recoveries(*in_scope(original_design(), smallest_scope(original_design())), log, false);
    original_reach_ = log.sum();
  }
  const Reach& before = *original_reach_;
  const std::string hidden = recovery_out_of_reach(original_.board, before, variant.board, reached.sum());
  if (hidden.empty()) return false;
  if (variant.assume.pause) {
    Variant unlimited = variant;
    unlimited.assume = {};
    if (force_recoveries(unlimited, reached, true).breaks.empty() &&
        recovery_out_of_reach(original_.board, before, variant.board, reached.sum()).empty())
      return false;
  }
  add_once(rejections_, "no run reaches " + hidden + " any more");
  return true;
}

// Only a count that must be zero means the same in a longer run.
bool Screener::postpones_failure(const TriedDesign& design) {
  if (original_.board.until == kEndless) return false;
  const auto fails_later = [this](const Variant& variant, const Schedule& faults,
                                  const MeasureList& measures) {
    std::vector<Goal> goals = goals_of_pass(variant);
    std::erase_if(goals, [&](const Goal& goal) {
      return !includes(measures, goal.measure) || includes(options_.tolerated_in_run, goal.measure) ||
             !goal.met_by(0) || goal.met_by(1);
    });
    const SearchOptions options = limited_options(variant);
    if (goals.empty() || (judge_schedule(variant.board, goals, options, faults) & ~kUnsettled) != 0)
      return false;
    Board endless = variant.board;
    endless.until = kEndless;
    work_ += 4 * run_length_of(variant);
    return (judge_schedule(endless, goals, options, faults) & ~kUnsettled) != 0;
  };
  const auto returns_later = [&](const Counterexample& known) {
    const Variant* variant = known.is_forced ? nullptr : in_scope(design, known.scope);
    const auto faults = carried_over(known.faults, *known.board, design.searched.board);
    return variant != nullptr && faults && fails_later(*variant, *faults, {known.measure});
  };
  if (!fails_later(design.variant, {}, ever_violated_) &&
      std::none_of(known_.begin(), known_.end(), returns_later))
    return false;
  add_once(rejections_, "the failure comes after \"until\"");
  return true;
}

std::string Screener::wait_of(const TriedDesign& design) {
  const Scope scope = scope_of_first(original_.board, 1);
  const Variant *before = in_scope(original_design(), scope), *after = in_scope(design, scope);
  if (after == nullptr) return {};
  const auto wait_in = [this](const Variant& variant) {
    std::vector<Schedule> schedules;
    for (const Counterexample& known : known_) {
      const auto faults = carried_over(known.faults, *known.board, variant.board);
      if (faults && !faults->empty() && !faults->front().is_lasting() && !known.is_forced)
        schedules.push_back(*faults);
    }
    return longest_wait(variant.board, options_for(variant, options_.search), schedules);
  };
  return wait_sentence(after->board, options_.search.seed, wait_in(*after),
                       before != nullptr ? wait_in(*before) : JobWait{});
}

}  // namespace ackboard
