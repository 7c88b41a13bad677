#include "sim/totals.hpp"

#include "sim/entities.hpp"
#include "sim/job_end.hpp"
#include "sim/simulation.hpp"

namespace ackboard {
namespace {

bool is_below_minimum(const Part& users, std::int64_t change) {
  return users.opening + change < users.minimum.value_or(INT64_MIN);
}

}  // namespace

bool has_total(const Board& board, JobId job, std::size_t effect) {
  return board.total_rows > 0 && board.effects_of(job)[effect].has_total;
}

std::int64_t change_after(Simulation& simulation, const BoardStep& step, std::uint32_t delivery,
                          std::int64_t before) {
  const std::int64_t amount = simulation.board().users_of(simulation.job_of(delivery)).amount;
  return (step.adds_to_read ? read_by(simulation, delivery, step.read_column) : before) +
         (step.undoes ? -amount : amount);
}

bool is_enough(Simulation& simulation, const BoardStep& condition, std::uint32_t delivery) {
  const Part& users = simulation.board().users_of(simulation.job_of(delivery));
  return !is_below_minimum(users, read_by(simulation, delivery, condition.read_column) + users.amount);
}

TotalWrite write_total(Simulation& simulation, const BoardStep& step, std::uint32_t delivery) {
  const Board& board = simulation.board();
  const JobId job = simulation.job_of(delivery);
  TotalRow& row = simulation.state().totals[cell_of(board, job, step.effect)];
  const std::int64_t change = change_after(simulation, step, delivery, row.change);
  const TotalWrite write{step.adds_to_read && read_by(simulation, delivery, step.read_column) != row.change,
                         is_below_minimum(board.users_of(job), change)};
  row = {change, row.was_below_minimum || write.is_below_minimum};
  return write;
}

// A job that is still on its way, or has ended in an allowed outcome, counts as far as it has come.
std::int64_t expected_change(const Simulation& simulation, const EntityColumn& column, std::uint32_t entity) {
  const auto may_keep = [&](JobId job) {
    return simulation.is_pending(job) || end_of(simulation, job).outcome.has_value();
  };
  std::int64_t change = 0;
  for_each_writer(simulation.board(), column, entity, &Effect::has_total,
                  [&](JobId job, std::uint8_t effect) {
                    if (simulation.stands(job, effect) && (simulation.is_applied(job) || may_keep(job)))
                      change += simulation.board().users_of(job).amount;
                  });
  return change;
}

}  // namespace ackboard
