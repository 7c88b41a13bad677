#include "sim/statuses.hpp"

#include "sim/job_end.hpp"
#include "sim/simulation.hpp"

namespace ackboard {
namespace {

// This row has 1 + the status, or 0 before the first write. The next row has the transitions.
std::size_t status_row(const Simulation& simulation, JobId job) {
  return simulation.board().statuses_at + kStatusRowsOfJob * index(job);
}

}  // namespace

[[gnu::noinline]] bool is_status(const Board& board, JobId job, std::size_t effect) {
  return end_rules_of(board, job).statuses.all[effect];
}

[[gnu::noinline]] std::uint8_t status_of(const Simulation& simulation, JobId job) {
  const std::uint32_t row = simulation.state().record[status_row(simulation, job)];
  return row == 0 ? end_rules_of(simulation.board(), job).statuses.first : static_cast<std::uint8_t>(row - 1);
}

std::uint32_t transitions_of(const Simulation& simulation, JobId job) {
  return simulation.state().record[status_row(simulation, job) + 1];
}

void commit_status(Simulation& simulation, JobId job, const BoardStep& step) {
  simulation.state().record[status_row(simulation, job)] = step.effect + 1U;
  simulation.state().record[status_row(simulation, job) + 1] |= 1U << step.transition;
}

}  // namespace ackboard
