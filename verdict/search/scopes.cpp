#include "verdict/search/scopes.hpp"

#include <algorithm>
#include <utility>

#include "io/counterexample/counterexample.hpp"
#include "io/counterexample/shrink.hpp"
#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/text/layout.hpp"
#include "io/text/unit_text.hpp"
#include "sim/search/run_judge.hpp"

namespace ackboard {
namespace {

// Single faults times the events of a run. A search of this size takes a few seconds.
constexpr std::uint64_t kMostWorkOfAllJobs = 40'000'000;
constexpr std::uint64_t kSingleFaultsOfFirstJobs = 400;
constexpr std::uint32_t kMostJobsOfEndlessRun = 200;

// Keeps the goals on order, and the upper bounds on harm: fewer jobs cannot excuse more harm.
void keep_goals_on_outcomes(const Variant& variant, Node& goals) {
  for (const Goal& goal : variant.goals) {
    const MeasureKind& measure = *goal.measure;
    if (goal.is_implied || goal.is_any() || measure.told_by == ToldBy::out_of_order) continue;
    if (counts_harm(measure) && depends_only_on_outcomes(goal) && goal.met_by(0)) continue;
    const std::string name(measure.name);
    // Removing these would bring back a stricter default.
    const bool allows_harm =
        counts_harm(measure) || (name == "settled" && goal.met_by(0)) ||
        (name == "applied" && (goal.met_by(variant.board.jobs - 1) || !goal.met_by(variant.board.jobs)));
    set_member(goals, name, allows_harm ? string_node("any") : Node{});
    if (!name.starts_with("effects") || !goal.most) continue;
    const std::string duplicates = "duplicates" + name.substr(std::string_view("effects").size());
    std::int64_t once_each = 0;
    for (const Part& part : variant.board.parts) {
      if (part.jobs == 0) continue;
      for (const Effect& effect : variant.board.effects_of(part))
        once_each += measure.effect.empty() || measure.effect == effect.name ? part.jobs : 0;
    }
    if (goals.find(duplicates) == nullptr)
      set_member(goals, duplicates, string_node(goal.met_by(once_each + 1) ? "any" : "none"));
  }
}

// A burst has enough for all its jobs but one, unless neither a handler nor the file's debits come near the
// minimum.
std::int64_t opening_of_burst(const Board& board, const Part& users, std::int64_t jobs) {
  const std::int64_t minimum = users.minimum.value_or(0);
  bool is_scarce =
      (users.opening - minimum) / -users.amount < (users.jobs + users.entities - 1) / users.entities;
  for (const Part& part : board.parts) {
    for (const BoardStep& step : part.steps)
      is_scarce = is_scarce || step.condition.on == Condition::On::enough;
  }
  return is_scarce ? minimum - users.amount * (jobs - 1)
                   : std::max(users.opening, minimum - users.amount * jobs);
}

}  // namespace

std::optional<Variant> variant_in(const Variant& variant, Scope scope) {
  if (scope.is_file()) return variant;
  const bool is_burst = scope.traffic == Scope::Traffic::at_once;
  Variant derived = variant;
  std::int64_t jobs = 0;
  for (const Part& part : variant.board.parts) {
    if (part.role != Role::publisher) continue;
    Node& users = object_at(object_at(derived.document, "board"), part.drafted);
    jobs += is_burst ? scope.jobs : std::min(part.jobs, scope.jobs);
    limit_jobs(users, scope.jobs);
    if (!is_burst) continue;
    set_member(users, "jobs", value_from_text(std::to_string(scope.jobs)));
    set_member(users, "arrivals", string_node("at once"));
    if (part.entities > 0) set_member(users, "entities", value_from_text("1"));
    if (part.minimum && part.amount < 0)
      set_member(users, "opening",
                 value_from_text(std::to_string(opening_of_burst(variant.board, part, scope.jobs))));
  }
  if (Node* goals = derived.document.find("goals")) keep_goals_on_outcomes(variant, *goals);
  if (is_burst) set_member(derived.document, "until", {});
  erase_items(derived.document, "faults", [jobs](const Node& fault) {
    return std::max(node_at(fault, "job").integer, node_at(fault, "every").integer) > jobs;
  });
  return reread(std::move(derived));
}

Scope scope_of_first(const Board& board, std::uint32_t jobs) {
  const bool has_more = std::any_of(board.parts.begin(), board.parts.end(),
                                    [jobs](const Part& part) { return part.jobs > jobs; });
  return has_more ? Scope{Scope::Traffic::first_jobs, jobs} : Scope{};
}

SearchSize size_of_search(const Variant& variant, SearchOptions options) {
  const Board& board = variant.board;
  options.assume = variant.assume;
  const std::optional<std::uint64_t> singles = count_single_faults(board, options);
  // A run that never finishes gets faults only in its first stretch.
  SearchSize size{singles.value_or(usual_run_length(board)), usual_run_length(board), !singles};
  if (singles) size.events = Simulation(board).run({.seed = options.seed}).counters.events;
  const auto producers = static_cast<std::uint64_t>(
      std::count_if(board.parts.begin(), board.parts.end(), [](const Part& part) { return part.jobs > 0; }));
  const std::uint64_t jobs = kSingleFaultsOfFirstJobs * board.jobs / (producers * size.single_faults + 1);
  size.first = scope_of_first(board, static_cast<std::uint32_t>(std::clamp<std::uint64_t>(jobs, 2, 20)));
  size.is_large = !options.tries_all_jobs && (singles ? *singles > kMostWorkOfAllJobs / (size.events + 1)
                                                      : board.jobs > kMostJobsOfEndlessRun);
  if (!size.is_large) return size;
  options.kinds = options.kinds_of(2);
  const std::uint64_t paired =
      options.most_faults < 2 ? 0 : count_single_faults(board, options).value_or(size.single_faults);
  size.chooses_jobs = options.always_counts_work || size.single_faults > kMostSchedulesInFull ||
                      paired * paired / 2 > kMostSchedulesInFull;
  return size;
}

std::string scope_words(Scope scope, const Board& board) {
  if (scope.traffic == Scope::Traffic::at_once) return counted(board.jobs, "job") + " at once";
  if (scope.is_file()) return "the file's jobs";
  return board.jobs == 1 ? "the first job alone" : "the first " + number_text(board.jobs) + " jobs alone";
}

}  // namespace ackboard
