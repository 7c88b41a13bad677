// Simulates a run again. A run is deterministic, so an explanation can make several passes over one whose
// trace would not fit into memory.
#pragma once

#include <cstdint>
#include <functional>
#include <span>

#include "sim/simulation.hpp"

namespace ackboard {

struct RunRecipe {
  const Board* board = nullptr;
  std::uint64_t seed = 1;
  std::span<const Injection> injected{};  // the faults of a search
  std::function<bool()> stop{};           // if it returns true, the pass ends early
  std::uint64_t event_limit = 0;          // as in RunOptions

  [[nodiscard]] bool is_stopped() const { return stop && stop(); }
};

class RunPass {
 public:
  RunPass(const RunRecipe& recipe, Keep keep);  // keeps a reference

  // Simulates one event. Returns false at the end of the run, or if the recipe stops it.
  bool step();
  // Simulates the remaining events, and keeps none of their entries.
  const Tally& finish();

  // Until this call, the pass drops finished rows of the state (Simulation::drop_finished_rows()).
  void keep_rows() { drops_rows_ = false; }

  [[nodiscard]] const Simulation& simulation() const { return simulation_; }
  // The trace entries of the last event.
  [[nodiscard]] std::span<const Entry> entries() const { return simulation_.trace(); }
  // Precondition: `entry` is an element of entries().
  [[nodiscard]] EntryId id_of(const Entry& entry) const;

 private:
  void pause();

  const RunRecipe& recipe_;
  Simulation simulation_;
  bool drops_rows_ = true;
};

}  // namespace ackboard
