#include "sim/versions.hpp"

#include "sim/entities.hpp"
#include "sim/job_end.hpp"
#include "sim/simulation.hpp"
#include "sim/waivers.hpp"

namespace ackboard {
namespace {

std::size_t job_version_row(const Board& board, JobId job) {
  return board.arrivals_at + board.entities + index(job);
}

std::uint32_t version_of_job(const Simulation& simulation, JobId job) {
  const Board& board = simulation.board();
  return board.tracks_arrivals ? simulation.state().record[job_version_row(board, job)] : job_number(job);
}

std::uint32_t& newest_version(Simulation& simulation, JobId job) {
  const Board& board = simulation.board();
  return simulation.state().record[board.arrivals_at + entity_of(board, job)];
}

// `on_giving_up` can run although the handler's `fetch` has not.
std::uint32_t version_to_write(Simulation& simulation, const BoardStep& step, std::uint32_t delivery) {
  const std::int64_t fetched = step.read_column == 0 ? 0 : read_by(simulation, delivery, step.read_column);
  return fetched != 0 ? static_cast<std::uint32_t>(fetched)
                      : version_of_job(simulation, simulation.job_of(delivery));
}

std::uint32_t& stored_version(Simulation& simulation, const BoardStep& step, std::uint32_t delivery) {
  const Board& board = simulation.board();
  return simulation.state()
      .record[board.values_at + cell_of(board, simulation.job_of(delivery), step.effect)];
}

}  // namespace

[[gnu::noinline]] void note_arrival(Simulation& simulation, PartId producer, JobId job) {
  const Board& board = simulation.board();
  if (board.parts[index(producer)].entities == 0) return;
  simulation.state().record[job_version_row(board, job)] = ++newest_version(simulation, job);
  simulation.note(What::arrived, producer, job, kNoMessage, 0, kNoEntry);
}

void fetch_version(Simulation& simulation, const BoardStep& step, std::uint32_t delivery) {
  const JobId job = simulation.job_of(delivery);
  if (simulation.board().users_of(job).entities == 0) return;
  const std::uint32_t newest = newest_version(simulation, job);
  simulation.require(newest >= version_of_job(simulation, job),
                     "a fetch returned a version before its job's");
  read_by(simulation, delivery, step.read_column) = newest;
}

[[gnu::noinline]] EntityWrite prepare_write(Simulation& simulation, const BoardStep& step,
                                            std::uint32_t delivery) {
  if (simulation.board().users_of(simulation.job_of(delivery)).entities == 0) return EntityWrite::same;
  const std::uint32_t stored = stored_version(simulation, step, delivery);
  const std::uint32_t version = version_to_write(simulation, step, delivery);
  if (stored <= version) return stored == version ? EntityWrite::same : EntityWrite::newer;
  if (!step.only_if_newer) return EntityWrite::overwrote;
  if (simulation.board().tests_newer) note_skipped_write(simulation, delivery);
  return EntityWrite::skipped;
}

EntityWrite write_entity(Simulation& simulation, const BoardStep& step, std::uint32_t delivery) {
  const EntityWrite write = prepare_write(simulation, step, delivery);
  if (write == EntityWrite::newer || write == EntityWrite::overwrote)
    stored_version(simulation, step, delivery) = version_to_write(simulation, step, delivery);
  return write;
}

bool has_version_of(const Simulation& simulation, JobId job, std::uint8_t effect) {
  const Board& board = simulation.board();
  return simulation.state().record[board.values_at + cell_of(board, job, effect)] >=
         version_of_job(simulation, job);
}

bool is_stale(const Simulation& simulation, const EntityColumn& column, std::uint32_t entity) {
  const State& state = simulation.state();
  const std::uint32_t stored = state.record[simulation.board().values_at + column.first_cell + entity];
  bool lacks_one = false;
  for_each_writer(simulation.board(), column, entity, &Effect::sets, [&](JobId job, std::uint8_t effect) {
    lacks_one = lacks_one || (version_of_job(simulation, job) > stored && state.jobs[index(job)].accepted &&
                              end_of(simulation, job).expects(effect) && !is_waived(simulation, job, effect));
  });
  return lacks_one;
}

}  // namespace ackboard
