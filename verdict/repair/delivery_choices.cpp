#include "verdict/repair/delivery_choices.hpp"

#include <algorithm>

#include "io/counterexample/counterexample.hpp"
#include "io/document/node_edit.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/say.hpp"
#include "verdict/repair/kinds/all.hpp"
#include "verdict/search_doubts.hpp"

namespace ackboard {
namespace {

bool forbids_duplicates(const Variant& variant, std::string_view effect) {
  std::vector<Goal> goals = goals_on_uncovered_duplicates(variant);
  goals.insert(goals.end(), variant.goals.begin(), variant.goals.end());
  return std::any_of(goals.begin(), goals.end(), [effect](const Goal& goal) {
    const MeasureKind& measure = *goal.measure;
    return measure.name.starts_with("duplicates") && (measure.effect.empty() || measure.effect == effect) &&
           !goal.met_by(1);
  });
}

bool requires_every_job(const Variant& variant) {
  return std::any_of(variant.goals.begin(), variant.goals.end(), [&variant](const Goal& goal) {
    return goal.measure->name == "applied" && goal.least && !goal.met_by(variant.board.jobs - 1);
  });
}

void push_once(std::vector<std::string>& list, const std::string& entry) {
  if (std::find(list.begin(), list.end(), entry) == list.end()) list.push_back(entry);
}

// `is_complete` is false for the goals under "search", which only change the others.
void relax_goals(Node& goals, bool is_complete, const Board& board, const std::vector<std::string>& effects,
                 bool allows_missing) {
  const Node any = string_node("any");
  const std::string family = allows_missing ? "lost_writes" : "duplicates";
  const std::vector<std::string_view> all = effect_names(board);
  const std::optional<Node> stated =
      goals.find(family) != nullptr ? std::optional(*goals.find(family)) : std::nullopt;
  if (stated || is_complete) set_member(goals, family, any);
  if (allows_missing && is_complete) set_member(goals, "applied", any);
  std::vector<std::string> relaxed{"effects"};
  for (const std::string_view effect : all) {
    const std::string of_effect = " of " + std::string(effect), name = family + of_effect;
    if (std::count(effects.begin(), effects.end(), effect) > 0) {
      relaxed.insert(relaxed.end(), {name, "effects" + of_effect});
      if (effect == "charge" && !allows_missing) relaxed.emplace_back("jobs_charged_twice");
    } else if (goals.find(name) == nullptr && (stated || is_complete)) {
      set_member(goals, name, stated.value_or(string_node("none")));
    }
  }
  if (allows_missing) relaxed.insert(relaxed.end(), {"applied", "partially_applied", "completion_time"});
  for (const std::string& name : relaxed) {
    if (goals.find(name) != nullptr) set_member(goals, name, any);
  }
}

}  // namespace

UncertainCalls uncertain_calls(const Variant& searched, const SearchOptions& options) {
  const Board& board = searched.board;
  UncertainCalls calls;
  for (const BoardHandler& handler : board.handlers) {
    for (const BoardStep& step : handler.steps) {
      if (step.role != StepRole::calls || step.sets) continue;  // a call that sets can simply be repeated
      const Part& called = board.parts[index(board.links[index(step.link)].server)];
      const bool has_keys = param_text(called, "idempotency_keys") == "true";
      if (has_keys && param_text(called, "remembers_errors") != "true") continue;
      const std::string& effect = board.effects_of(handler)[step.effect].name;
      push_once(calls.effects, effect);
      push_once(calls.obstacles, say(has_keys ? kReplaysErrors : kHasNoKeys, {in_quotes(called.drafted)}));
      const FaultKind* fault = find_fault_kind(has_keys ? "fail" : "crash");
      if (std::count(options.kinds.begin(), options.kinds.end(), fault) > 0 &&
          forbids_duplicates(searched, effect) && requires_every_job(searched))
        calls.rule_out_repair = true;
    }
  }
  return calls;
}

std::vector<std::string> effects_at(const Board& board, const std::vector<Remedy>& changes) {
  std::vector<std::string> effects;
  for (const Remedy& change : changes) {
    for (const BoardHandler& handler : board.handlers) {
      for (const BoardStep& step : handler.steps) {
        if (step.role == StepRole::calls &&
            board.parts[index(board.links[index(step.link)].server)].drafted == change.part)
          push_once(effects, board.effects_of(handler)[step.effect].name);
      }
    }
  }
  return effects;
}

std::optional<Variant> with_relaxed_goals(const Variant& variant, const std::vector<std::string>& effects,
                                          bool allows_missing) {
  Variant relaxed = variant;
  Node& document = relaxed.document;
  relax_goals(object_at(document, "goals"), true, variant.board, effects, allows_missing);
  Node* search = document.find("search");
  if (Node* goals = search != nullptr ? search->find("goals") : nullptr)
    relax_goals(*goals, false, variant.board, effects, allows_missing);
  return reread(std::move(relaxed));
}

}  // namespace ackboard
