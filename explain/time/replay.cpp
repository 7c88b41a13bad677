#include "explain/time/replay.hpp"

namespace ackboard {

RunPass::RunPass(const RunRecipe& recipe, Keep keep) : recipe_(recipe), simulation_(*recipe.board) {
  simulation_.reset({.seed = recipe.seed, .keep = keep, .event_limit = recipe.event_limit});
  simulation_.inject(recipe.injected);
}

bool RunPass::step() {
  constexpr std::uint64_t kEventsBetweenPolls = 65'536;
  simulation_.clear_trace();
  if ((simulation_.state().counters.events + 1) % kEventsBetweenPolls == 0 && recipe_.is_stopped())
    simulation_.give_up();
  return simulation_.step();
}

const Tally& RunPass::finish() {
  while (step()) {
  }
  return simulation_.finish();
}

EntryId RunPass::id_of(const Entry& entry) const {
  const auto newer = static_cast<std::uint64_t>(&entries().back() - &entry);
  return EntryId{static_cast<std::uint32_t>(simulation_.state().counters.entries - newer)};
}

}  // namespace ackboard
