#include "sim/entities.hpp"

#include "sim/simulation.hpp"
#include "sim/versions.hpp"

namespace ackboard {
namespace {

std::uint32_t entity_among(const Part& users, JobId job) {
  return static_cast<std::uint32_t>(index(job) - index(users.first_job)) % users.entities;
}

void count_entity(const Simulation& simulation, const EntityGroup& group, std::uint32_t entity,
                  Tally& tally) {
  bool has_stale_value = false, has_wrong_total = false, was_below_minimum = false;
  for (const EntityColumn& column : group.columns) {
    has_stale_value = has_stale_value || is_stale(simulation, column, entity);
    if (simulation.state().totals.empty()) continue;
    const TotalRow& row = simulation.state().totals[column.first_cell + entity];
    has_wrong_total = has_wrong_total || row.change != expected_change(simulation, column, entity);
    was_below_minimum = was_below_minimum || row.was_below_minimum;
  }
  tally.stale += std::uint64_t{has_stale_value};
  tally.wrong_totals += std::uint64_t{has_wrong_total};
  tally.below_minimum += std::uint64_t{was_below_minimum};
}

}  // namespace

std::uint32_t entity_in_group(const Board& board, JobId job) {
  return entity_among(board.users_of(job), job);
}

std::uint32_t entity_of(const Board& board, JobId job) {
  const Part& users = board.users_of(job);
  return board.entity_groups[users.entity_group].first_entity + entity_among(users, job);
}

std::size_t cell_of(const Board& board, JobId job, std::size_t effect) {
  const Part& users = board.users_of(job);
  return users.first_cells[effect] + entity_among(users, job);
}

bool have_same_entity(const Board& board, JobId one, JobId other) {
  return board.users_of(one).entities > 0 && board.users_of(other).entities > 0 &&
         entity_of(board, one) == entity_of(board, other);
}

std::uint32_t ordering_key(const Board& board, JobId job) {
  if (!board.has_entities) return job_number(job);
  const Part& users = board.users_of(job);
  if (users.entities == 0) return job_number(job);
  const PartId owner = board.entity_groups[users.entity_group].producers.front();
  return job_number(board.parts[index(owner)].first_job) + entity_among(users, job);
}

std::int64_t& read_by(Simulation& simulation, std::uint32_t delivery, std::uint8_t column) {
  State& state = simulation.state();
  const std::size_t columns = simulation.board().read_columns;
  state.reads.resize(state.deliveries.size() * columns);
  return state.reads[delivery * columns + column];
}

void count_entities(const Simulation& simulation, Tally& tally) {
  for (const EntityGroup& group : simulation.board().entity_groups) {
    for (std::uint32_t entity = 0; entity < group.entities; ++entity)
      count_entity(simulation, group, entity, tally);
  }
}

}  // namespace ackboard
