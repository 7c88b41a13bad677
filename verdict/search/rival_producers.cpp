#include "verdict/search/rival_producers.hpp"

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
  const BoardStep& step = board.parts[point.place].steps[point.step];
  return step.key == KeyOf::entity || step.sets || step.role == StepRole::reads ||
         step.role == StepRole::fetches ||
         (has_effect(step.role) && has_total(board, point.job, step.effect));
}

// Those of the producer's first job, if it has the board to itself.
std::vector<Access> accesses_of(const Variant& variant, PartId producer, std::uint64_t seed) {
  const std::optional<Variant> alone = variant_in(variant, {Scope::Traffic::at_once, 1, producer});
  if (!alone) return {};
  const Board& board = alone->board;
  Simulation simulation(board);
  simulation.reset({.seed = seed, .event_limit = usual_run_length(board)});
  std::vector<FaultPoint> points;
  simulation.watch(&points, only(Question::pausing));
  std::vector<Access> accesses;
  for (; simulation.step(); points.clear()) {
    for (const FaultPoint& point : points) {
      if (point.job != board.parts[index(producer)].first_job || point.copy > 1 || point.number > 1 ||
          !accesses_entity(board, point))
        continue;
      const auto is_same_handler = [&point](const Access& each) { return each.point.queue == point.queue; };
      accesses.push_back(
          {point, simulation.now(), std::none_of(accesses.begin(), accesses.end(), is_same_handler)});
    }
  }
  return accesses;
}

struct Rival {
  PartId producer;
  std::vector<Access> accesses;
};

void add_meetings(const Rival& winner, const Rival& loser, std::vector<RivalScope>& scopes) {
  for (const Access& own : winner.accesses) {
    for (const Access& other : loser.accesses) {
      const Duration lead = own.at - other.at + kHeadStart;
      Scope scope{Scope::Traffic::at_once, 1, winner.producer, loser.producer, std::chrono::abs(lead)};
      if (lead < 0s) std::swap(scope.first, scope.second);
      auto known = std::find_if(scopes.begin(), scopes.end(),
                                [&](const RivalScope& each) { return each.scope == scope; });
      if (known == scopes.end()) known = scopes.insert(known, {scope, false});
      known->needs_faults = known->needs_faults || (own.is_first && other.is_first);
    }
  }
}

void add_scopes_of(const Variant& variant, const EntityGroup& group, std::uint64_t seed,
                   std::vector<RivalScope>& scopes) {
  std::vector<Rival> rivals;
  for (const PartId producer : group.producers) {
    const Part& users = variant.board.parts[index(producer)];
    if (users.minimum && users.amount < 0)
      scopes.push_back({{Scope::Traffic::at_once, kJobsForOneTotal, producer}});
    const Rival rival{producer, accesses_of(variant, producer, seed)};
    for (const Rival& earlier : rivals) {
      add_meetings(earlier, rival, scopes);
      add_meetings(rival, earlier, scopes);
    }
    rivals.push_back(rival);
  }
}

}  // namespace

std::vector<RivalScope> scopes_of_rival_producers(const Variant& variant, std::uint64_t seed) {
  std::vector<RivalScope> scopes;
  // The file's own faults name its jobs and times, which other traffic does not have.
  if (!variant.board.shares_entities || !variant.board.faults.empty()) return scopes;
  for (const EntityGroup& group : variant.board.entity_groups) add_scopes_of(variant, group, seed, scopes);
  std::stable_partition(scopes.begin(), scopes.end(),
                        [](const RivalScope& each) { return !each.needs_faults; });
  return scopes;
}

}  // namespace ackboard
