#include "explain/time/replay.hpp"

namespace ackboard {

constexpr std::uint64_t kEventsBetweenPauses = 65'536;

RunPass::RunPass(const RunRecipe& recipe, Keep keep) : recipe_(recipe), simulation_(*recipe.board) {
  simulation_.reset(
      {.seed = recipe.seed, .keep = keep, .event_limit = recipe.event_limit, .drops_rows = true});
  simulation_.inject(recipe.injected);
}

void RunPass::pause() {
  if (recipe_.is_stopped()) simulation_.give_up();
  if (drops_rows_) simulation_.drop_rows_if_many();
}

bool RunPass::step() {
  simulation_.clear_trace();
  if ((simulation_.state().counters.events + 1) % kEventsBetweenPauses == 0) pause();
  return simulation_.step();
}

const Tally& RunPass::finish() {
  while (simulation_.step(kEventsBetweenPauses)) {
    simulation_.clear_trace();
    pause();
  }
  simulation_.clear_trace();
  return simulation_.finish();
}

EntryId RunPass::id_of(const Entry& entry) const {
  const auto newer = static_cast<std::uint64_t>(&entries().back() - &entry);
  return EntryId{static_cast<std::uint32_t>(simulation_.state().counters.entries - newer)};
}

}  // namespace ackboard
