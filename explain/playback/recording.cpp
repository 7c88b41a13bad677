#include "explain/playback/recording.hpp"

namespace ackboard {

RunOptions shown_run_options(const Board& board, std::uint64_t seed, Keep keep) {
  return {.seed = seed, .keep = keep, .event_limit = kMostShownEvents + std::uint64_t{board.jobs} * 100};
}

Recording::Recording(const Variant& variant, std::uint64_t seed, const Observer& observer)
    : simulation_(variant.board), seed_(seed) {
  simulation_.reset(shown_run_options(variant.board, seed, Keep::trace));
  if (observer) observer(simulation_);
  RequestLog requests(simulation_);
  while (simulation_.step()) {
    requests.look();
    end_ = simulation_.now();
    if (observer) observer(simulation_);
  }
  requests_ = requests.take();
  report_ = report_of(simulation_, variant.goals);
}

RunRecipe Recording::recipe() const {
  return {.board = &board(),
          .seed = seed_,
          .event_limit = shown_run_options(board(), seed_, Keep::tally).event_limit};
}

}  // namespace ackboard
