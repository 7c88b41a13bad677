#include "io/scenario/unchecked_effects.hpp"

#include <algorithm>

#include "io/text/layout.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "sim/job_end.hpp"
#include "sim/parts/scheduler.hpp"

namespace ackboard {
namespace {

// The names of the effects that pass test(group, place), each once.
template <class Test>
std::vector<std::string_view> effects_where(const Board& board, const Test& test) {
  std::vector<std::string_view> names;
  for (const JobGroup& origin : board.groups) {
    for (std::size_t at = 0; at < origin.effects.size(); ++at) {
      const std::string& name = origin.effects[at].name;
      if (origin.effects[at].is_status && name == kFirstStatus) continue;
      if (test(origin, at) && std::find(names.begin(), names.end(), name) == names.end())
        names.emplace_back(name);
    }
  }
  return names;
}

// A scheduler selects a job until it has its `unless`, so a run in which that effect never comes does not
// settle.
bool is_awaited_by_scan(const Variant& variant, const JobGroup& origin, std::size_t effect) {
  const Board& board = variant.board;
  const auto awaits = [&](PartId id) {
    return &board.groups[index(board.parts[index(id)].group)] == &origin &&
           board.params<SchedulerParams>(id).excluded == effect;
  };
  const auto must_settle = [](const Goal& goal) {
    return goal.measure->name == "settled" && !goal.met_by(0);
  };
  return std::any_of(board.schedulers.begin(), board.schedulers.end(), awaits) &&
         std::any_of(variant.goals.begin(), variant.goals.end(), must_settle);
}

bool notices_absence(const Goal& goal, const Board& board, const JobGroup& origin, const EndRules& rules,
                     std::size_t effect) {
  const MeasureKind& measure = *goal.measure;
  if (goal.is_any() || (!measure.effect.empty() && measure.effect != origin.effects[effect].name))
    return false;
  if (measure.name.starts_with("effects")) return !goal.met_by(0);
  if (measure.told_by == ToldBy::unapplied && rules.required[effect]) return !goal.met_by(0);
  if (!effects_that_can_be_missing(rules)[effect]) return false;
  switch (measure.told_by) {
    case ToldBy::unapplied:
      return !goal.met_by(0);
    case ToldBy::wrong_outcome:
      return rules.allowed.empty() ? !board.outcomes.empty() : effects_that_outcomes_need(rules)[effect];
    case ToldBy::lost_write:
      return true;
    case ToldBy::half_done:
      return origin.effects.size() > 1 &&
             (!rules.listed[effect] || effects_that_outcomes_need(rules)[effect]);
    case ToldBy::stale:
      return origin.effects[effect].sets;
    default:
      return measure.name == "completion_time";
  }
}

}  // namespace

std::vector<std::string_view> unchecked_effects(const Variant& variant) {
  return effects_where(variant.board, [&variant](const JobGroup& origin, std::size_t effect) {
    const auto notices = [&](const Goal& goal) {
      return std::ranges::any_of(origin.end_rules, [&](const EndRules& rules) {
        return notices_absence(goal, variant.board, origin, rules, effect);
      });
    };
    return std::none_of(variant.goals.begin(), variant.goals.end(), notices) &&
           !is_awaited_by_scan(variant, origin, effect);
  });
}

std::vector<std::string> doubts_about_blind_goals(const Variant& variant) {
  std::vector<std::string> doubts;
  for (const Goal& goal : variant.goals) {
    const MeasureKind& measure = *goal.measure;
    if (measure.told_by != ToldBy::lost_write || measure.effect.empty() || goal.is_any()) continue;
    const auto is_seen = [&](const JobGroup& origin, std::size_t effect) {
      const auto can_be_missing = [effect](const EndRules& rules) {
        return effects_that_can_be_missing(rules).test(effect);
      };
      return origin.effects[effect].name == measure.effect &&
             (std::ranges::any_of(origin.end_rules, can_be_missing) ||
              is_awaited_by_scan(variant, origin, effect));
    };
    if (!effects_where(variant.board, is_seen).empty()) continue;
    doubts.push_back("the goal on " + in_quotes(measure.name) +
                     " can never fail, because nothing says when a job must have " +
                     in_quotes(measure.effect) + R"(; list it under "outcomes")");
  }
  return doubts;
}

std::vector<std::string_view> unconstrained_effects(const Board& board) {
  if (!board.outcomes.empty()) return {};
  return effects_where(board, [](const JobGroup& origin, std::size_t effect) {
    const EndRules& rules = origin.end_rules.front();
    const std::vector<EndRules::Exclusion>& all = rules.exclusions;
    // Handlers that compete for a status each have their own effects, and only outcomes keep those apart.
    const std::vector<StatusRules::Transition>& transitions = rules.statuses.transitions;
    const auto is_rival = [&](const StatusRules::Transition& each) {
      return each.status != effect && each.subscriber != origin.effects[effect].subscriber;
    };
    // The end of a case says which status is right.
    if (!rules.is_walked && origin.effects[effect].is_status &&
        std::any_of(transitions.begin(), transitions.end(), is_rival))
      return true;
    return !origin.effects[effect].is_required &&
           std::none_of(all.begin(), all.end(),
                        [effect](const EndRules::Exclusion& each) { return each.unless_enough[effect]; });
  });
}

std::string unconstrained_effects_words(const Board& board) {
  std::vector<std::string> names;
  for (const std::string_view name : unconstrained_effects(board))
    names.push_back('`' + std::string(name) + '`');
  if (names.empty()) return {};
  return "which other effects a job may have together with " + listed(names) +
         R"(; list the allowed end states under "outcomes")";
}

}  // namespace ackboard
