#include "verdict/search/rival_scopes.hpp"

#include <algorithm>

#include "sim/search/run_judge.hpp"
#include "verdict/enough_jobs.hpp"

namespace ackboard {
namespace {

constexpr Duration kHeadStart = 100us;

// A job is about to run a step that reads, writes or locks its entity.
struct Access {
  FaultPoint point;
  Time at;
  bool is_first;  // of its handler
};

bool accesses_entity(const Board& board, const FaultPoint& point) {
  const BoardStep& step = board.step_at(point);
  return step.key == KeyOf::entity || step.sets || step.role == StepRole::reads ||
         step.role == StepRole::fetches ||
         (has_effect(step.role) && has_total(board, point.job, step.effect));
}

// What the first job of each case of a producer does if these jobs have the board to themselves.
struct Rival {
  PartId producer;
  std::vector<Access> accesses{};
  std::vector<Time> fetches{};
};

Rival observe_rival(const Variant& variant, PartId producer, std::uint64_t seed) {
  Rival rival{producer};
  const std::optional<Variant> alone =
      variant_in(variant, {.traffic = Scope::Traffic::at_once, .jobs = 1, .first = producer});
  if (!alone) return rival;
  const Board& board = alone->board;
  const auto is_own = [&](JobId job) { return &board.users_of(job) == &board.parts[index(producer)]; };
  Simulation simulation(board);
  simulation.reset({.seed = seed, .keep = Keep::trace, .event_limit = usual_run_length(board)});
  std::vector<FaultPoint> points;
  simulation.watch(&points, only(Question::pausing));
  for (; simulation.step(); points.clear()) {
    for (const FaultPoint& point : points) {
      if (!is_own(point.job) || point.copy > 1 || point.number > 1 || !accesses_entity(board, point))
        continue;
      const auto is_same_handler = [&](const Access& each) {
        return board.subscriber_at(each.point) == board.subscriber_at(point);
      };
      rival.accesses.push_back({point, simulation.now(),
                                std::none_of(rival.accesses.begin(), rival.accesses.end(), is_same_handler)});
    }
  }
  for (const Entry& entry : simulation.trace()) {
    const bool is_first_fetch = entry.what == What::fetched && is_own(entry.job) && entry.delivery == 1 &&
                                simulation.state().messages[index(entry.message)].copy == 1;
    if (is_first_fetch) rival.fetches.push_back(entry.at);
  }
  return rival;
}

// A negative `lead` lets the second job arrive first.
void add_pair(PartId first, PartId second, Duration lead, std::uint32_t most_faults,
              std::vector<RivalScope>& scopes) {
  if (lead < 0s) std::swap(first, second);
  const Scope scope{.traffic = Scope::Traffic::at_once,
                    .jobs = 1,
                    .first = first,
                    .second = second,
                    .lead = std::chrono::abs(lead)};
  const auto known =
      std::find_if(scopes.begin(), scopes.end(), [&](const RivalScope& each) { return each.scope == scope; });
  if (known == scopes.end()) return scopes.push_back({scope, most_faults});
  known->most_faults = std::max(known->most_faults, most_faults);
}

void add_meetings(const Rival& winner, const Rival& loser, std::vector<RivalScope>& scopes) {
  for (const Time fetch : winner.fetches)
    add_pair(winner.producer, loser.producer, fetch - kStart + kHeadStart, 2, scopes);
  if (winner.producer == loser.producer) return;
  for (const Access& own : winner.accesses) {
    for (const Access& other : loser.accesses)
      add_pair(winner.producer, loser.producer, own.at - other.at + kHeadStart,
               own.is_first && other.is_first ? 1 : 0, scopes);
  }
}

// A credit can land between a declined debit and its redelivery.
void add_uncovered_debits(const Board& board, std::vector<RivalScope>& scopes) {
  for (RivalScope each : std::vector(scopes)) {
    if (each.most_faults == 0 || each.scope.second == kNoPart) continue;
    const Part &first = board.parts[index(each.scope.first)], &second = board.parts[index(each.scope.second)];
    each.scope.needs_credit = first.minimum && first.amount * second.amount < 0;
    if (each.scope.needs_credit) scopes.push_back({each.scope, 1});
  }
}

void add_scopes_of(const Variant& variant, const EntityGroup& group, std::uint64_t seed,
                   std::vector<RivalScope>& scopes) {
  std::vector<Rival> rivals;
  for (const PartId producer : group.producers) {
    const Part& users = variant.board.parts[index(producer)];
    if (variant.board.shares_entities && users.minimum && users.amount < 0)
      scopes.push_back({{.traffic = Scope::Traffic::at_once, .jobs = kJobsForOneTotal, .first = producer}});
    rivals.push_back(observe_rival(variant, producer, seed));
  }
  for (const Rival& winner : rivals) {
    for (const Rival& loser : rivals) add_meetings(winner, loser, scopes);
  }
}

}  // namespace

std::vector<RivalScope> rival_scopes(const Variant& variant, std::uint64_t seed) {
  const Board& board = variant.board;
  std::vector<RivalScope> scopes;
  // The file's own faults name its jobs and times, which other traffic does not have.
  if (!(board.shares_entities || board.tracks_arrivals) || !board.faults.empty()) return scopes;
  for (const EntityGroup& group : board.entity_groups) add_scopes_of(variant, group, seed, scopes);
  if (tests_enough(board)) add_uncovered_debits(board, scopes);
  std::stable_sort(scopes.begin(), scopes.end(), [](const RivalScope& one, const RivalScope& other) {
    return one.most_faults < other.most_faults;
  });
  return scopes;
}

}  // namespace ackboard
