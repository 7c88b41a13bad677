#include "sim/merged_jobs.hpp"

#include <utility>

#include "sim/effects.hpp"
#include "sim/entities.hpp"
#include "sim/simulation.hpp"
#include "sim/versions.hpp"

namespace ackboard {
namespace {

// The row has 1 + the skipped message, or 0.
std::uint32_t& merge_row(Simulation& simulation, JobId job, std::uint8_t effect) {
  return simulation.state().record[simulation.board().merges_at + simulation.effect_place(job, effect)];
}

bool writes_fetched_version(const BoardStep& step) {
  return step.sets && !step.undoes && step.read_column != 0;
}

void merge_if_covered(Simulation& simulation, JobId job, std::uint8_t effect, EntryId cause) {
  std::uint32_t& row = merge_row(simulation, job, effect);
  if (row == 0 || !has_version_of(simulation, job, effect)) return;
  const MessageId message{std::exchange(row, 0) - 1};
  if (simulation.effect_row(job, effect).effects == 0) count_as_applied(simulation, message, effect, cause);
}

}  // namespace

[[gnu::noinline]] void await_merge(Simulation& simulation, std::uint32_t delivery,
                                   std::span<const BoardStep> skipped, EntryId cause) {
  const JobId job = simulation.job_of(delivery);
  for (const BoardStep& step : skipped) {
    if (!writes_fetched_version(step)) continue;
    merge_row(simulation, job, step.effect) =
        static_cast<std::uint32_t>(simulation.state().deliveries[delivery].message) + 1;
    merge_if_covered(simulation, job, step.effect, cause);
  }
}

[[gnu::noinline]] void merge_skipped_jobs(Simulation& simulation, JobId writer, const BoardStep& step,
                                          EntryId cause) {
  const Board& board = simulation.board();
  const Part& users = board.users_of(writer);
  for (const EntityColumn& column : board.entity_groups[users.entity_group].columns) {
    if (!writes_fetched_version(step) || column.first_cell != users.first_cells[step.effect]) continue;
    for_each_writer(
        board, column, entity_in_group(board, writer), &Effect::sets,
        [&](JobId job, std::uint8_t effect) { merge_if_covered(simulation, job, effect, cause); });
  }
}

}  // namespace ackboard
