#include "levels/level/own_flaw.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <utility>

#include "explain/diagram/prose.hpp"
#include "io/text/say.hpp"
#include "levels/level/card_words.hpp"
#include "levels/level/coverage_words.hpp"
#include "levels/level/judge.hpp"
#include "verdict/search_verdict.hpp"

namespace ackboard {
namespace {

// A headline may leave its trigger out, so the first sentence names the kind of fault.
std::string counterexample_words(const Level& level, const Variant& searched, const Break& broken,
                                 const Goal& goal) {
  const std::string headline =
      in_card_words(prose_sequence(searched, level.seed, goal.measure, broken.faults), searched.board)
          .headline;
  const std::array kind{
      kind_that_hits(searched.board, untried_kinds(level.lesson.fault_kinds), broken.faults.front().point)};
  if (broken.faults.size() > 1 || kind.front() == nullptr)
    return say("Your board fails under a fault that the stars leave out. {1}", {headline});
  return say("Your board fails under one {1}, which the stars leave out. {2}",
             {fault_kinds_words(kind), headline});
}

// The fault that declines the first call of a run for good, if that leaves its job partially applied.
std::vector<Injection> harmful_decline(const Board& board, std::uint64_t seed) {
  const RunOptions options{.seed = seed, .event_limit = 100'000, .has_long_faults = true};
  Simulation simulation(board);
  std::vector<FaultPoint> points;
  simulation.reset(options);
  simulation.watch(&points, only(Question::answering));
  simulation.step(UINT64_MAX);
  const auto call = std::find_if(points.begin(), points.end(), [&board](const FaultPoint& point) {
    return board.parts[point.place].role == Role::called && !point.after;
  });
  if (call == points.end()) return {};
  std::vector<Injection> decline{{*call, 0s, kForGood}};
  simulation.reset(options);
  simulation.inject(decline);
  simulation.step(UINT64_MAX);
  if (simulation.finish().half_done == 0) decline.clear();
  return decline;
}

// No design completes a declined payment, so a search does not blame one. But a design can avoid half of it.
std::string decline_words(const Level& level, const Variant& searched) {
  const std::vector<Injection> decline = harmful_decline(searched.board, level.seed);
  if (decline.empty() || !harmful_decline(variant_to_search(level.solution, false).board, level.seed).empty())
    return {};
  const Sequence failure =
      prose_sequence(searched, level.seed, find_measure_kind("partially_applied"), decline);
  return say(
      "Your board fails if a card is declined, which the stars leave out. {1} Charge before you keep a "
      "write.",
      {in_card_words(failure, searched.board).headline});
}

}  // namespace

std::optional<FlawSearch> flaw_search(const Level& level, const Variant& answer) {
  if (changes_between(level, answer.board) == changes_between(level, level.solution.board))
    return std::nullopt;
  FlawSearch search{variant_to_search(answer, false), star_search(level, {})};
  search.options.kinds = untried_kinds(level.lesson.fault_kinds);
  return search;
}

std::string flaw_words(const Level& level, const Variant& searched, const SearchResult& result) {
  const std::optional<AnswerLimit>& limit = level.lesson.debrief.limit;
  std::pair<int, std::string> best;
  for (const Break& broken : result.breaks) {
    const auto place = static_cast<std::size_t>(std::countr_zero(broken.bit));
    if (place >= searched.goals.size() || broken.faults.empty()) continue;
    const Goal& goal = searched.goals[place];
    const bool is_shared = limit && std::count(limit->misses.begin(), limit->misses.end(), goal.measure) > 0;
    const int rank = goal.is_implied ? 1 : is_shared ? 2 : 3;
    if (rank <= best.first || !depends_only_on_outcomes(goal)) continue;
    best = {rank, counterexample_words(level, searched, broken, goal)};
    if (is_shared)
      best.second.append(" ") +=
          say("Even the best answer has a limit; see level {1}.", {find_level(limit->see).value_or(0) + 1});
  }
  const std::string declined = best.first < 3 ? decline_words(level, searched) : "";
  return declined.empty() ? best.second : declined;
}

std::string debrief_limit(const Level& level, const std::string& flaw) {
  if (!flaw.empty()) return flaw;
  return level.lesson.debrief.limit ? limit_words(*level.lesson.debrief.limit) : std::string();
}

}  // namespace ackboard
