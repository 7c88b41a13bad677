#include "sim/entities.hpp"

#include "sim/job_end.hpp"
#include "sim/simulation.hpp"

namespace ackboard {
namespace {

std::uint32_t entity_of(const Part& users, JobId job) {
  return static_cast<std::uint32_t>(index(job) - index(users.first_job)) % users.entities;
}

std::size_t value_row(const Board& board, const Part& users, std::uint32_t entity, std::size_t effect) {
  return users.values_at + std::size_t{entity} * board.most_effects + effect;
}

}  // namespace

std::uint32_t ordering_key(const Board& board, JobId job) {
  if (!board.has_entities) return job_number(job);
  const Part& users = board.users_of(job);
  return users.entities == 0 ? job_number(job) : job_number(users.first_job) + entity_of(users, job);
}

EntityWrite write_entity(Simulation& simulation, const BoardStep& step, JobId job) {
  const Board& board = simulation.board();
  const Part& users = board.users_of(job);
  if (users.entities == 0) return EntityWrite::same;
  std::uint32_t& value =
      simulation.state().record[value_row(board, users, entity_of(users, job), step.effect)];
  const std::uint32_t before = value, version = job_number(job);
  if (before == version) return EntityWrite::same;
  if (before > version && step.only_if_newer) return EntityWrite::skipped;
  value = version;
  return before > version ? EntityWrite::overwrote : EntityWrite::newer;
}

std::uint64_t count_stale_entities(const Simulation& simulation, const Part& users) {
  const Board& board = simulation.board();
  const State& state = simulation.state();
  const std::vector<Effect>& effects = board.effects_of(users);
  std::uint64_t stale = 0;
  for (std::uint32_t entity = 0; entity < users.entities; ++entity) {
    std::size_t newest = 0;
    for (std::size_t at = entity; at < users.jobs; at += users.entities) {
      const JobId job{static_cast<std::uint32_t>(index(users.first_job) + at)};
      if (state.jobs[index(job)].accepted &&
          (simulation.is_applied(job) || !end_of(simulation, job).is_withdrawn))
        newest = job_number(users.first_job) + at;
    }
    bool is_stale = false;
    for (std::size_t effect = 0; effect < effects.size(); ++effect) {
      if (effects[effect].sets && state.record[value_row(board, users, entity, effect)] < newest)
        is_stale = true;
    }
    stale += is_stale ? 1 : 0;
  }
  return stale;
}

}  // namespace ackboard
