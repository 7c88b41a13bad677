#include "sim/totals.hpp"

#include "sim/simulation.hpp"

namespace ackboard {
namespace {

std::size_t read_place(const Board& board, std::uint32_t delivery, std::size_t effect) {
  return std::size_t{delivery} * board.most_effects + effect;
}

bool is_below_minimum(const Part& users, std::int64_t amounts) {
  return total_value(users, amounts) < users.minimum.value_or(INT64_MIN);
}

}  // namespace

bool has_total(const Board& board, JobId job, std::size_t effect) {
  return board.total_rows > 0 && board.effects_of(job)[effect].has_total;
}

std::size_t total_place(const Board& board, JobId job, std::size_t effect) {
  const Part& users = board.users_of(job);
  return users.rows_at + (index(job) - index(users.first_job)) % users.entities * board.most_effects + effect;
}

std::int64_t total_value(const Part& users, std::int64_t amounts) {
  return users.opening + users.amount * amounts;
}

void read_total(Simulation& simulation, JobId job, std::uint32_t delivery, std::size_t effect) {
  State& state = simulation.state();
  const Board& board = simulation.board();
  state.reads.resize(state.deliveries.size() * board.most_effects);
  state.reads[read_place(board, delivery, effect)] = state.totals[total_place(board, job, effect)].amounts;
}

bool is_enough(const Simulation& simulation, JobId job, std::uint32_t delivery, std::size_t effect) {
  const Board& board = simulation.board();
  return !is_below_minimum(board.users_of(job),
                           simulation.state().reads[read_place(board, delivery, effect)] + 1);
}

TotalWrite write_total(Simulation& simulation, const BoardStep& step, JobId job, std::uint32_t delivery,
                       std::int32_t amounts) {
  State& state = simulation.state();
  const Board& board = simulation.board();
  TotalRow& row = state.totals[total_place(board, job, step.effect)];
  const std::int32_t base =
      step.adds_to_read ? state.reads[read_place(board, delivery, step.effect)] : row.amounts;
  const TotalWrite write{base != row.amounts, is_below_minimum(board.users_of(job), base + amounts)};
  row = {base + amounts, row.was_below_minimum || write.is_below_minimum};
  return write;
}

// A job that is still on its way counts as far as it has come.
std::int32_t expected_amounts(const Simulation& simulation, JobId first, std::size_t effect) {
  const Part& users = simulation.board().users_of(first);
  std::int32_t amounts = 0;
  for (std::size_t at = index(first); at < index(users.first_job) + users.jobs; at += users.entities) {
    const JobId job{static_cast<std::uint32_t>(at)};
    if (simulation.is_applied(job) || (simulation.stands(job, effect) && simulation.is_pending(job)))
      ++amounts;
  }
  return amounts;
}

void count_totals(const Simulation& simulation, const Part& users, Tally& tally) {
  const Board& board = simulation.board();
  const std::vector<Effect>& effects = board.effects_of(users);
  for (std::uint32_t entity = 0; entity < users.entities; ++entity) {
    const JobId first{static_cast<std::uint32_t>(users.first_job) + entity};
    bool is_wrong = false, was_below = false;
    for (std::size_t effect = 0; effect < effects.size(); ++effect) {
      if (!effects[effect].has_total) continue;
      const TotalRow& row = simulation.state().totals[total_place(board, first, effect)];
      is_wrong = is_wrong || row.amounts != expected_amounts(simulation, first, effect);
      was_below = was_below || row.was_below_minimum;
    }
    tally.wrong_totals += std::uint64_t{is_wrong};
    tally.below_minimum += std::uint64_t{was_below};
  }
}

}  // namespace ackboard
