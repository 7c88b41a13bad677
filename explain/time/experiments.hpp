// Simulates a late run again with something changed, to find out whether that was its cause.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "explain/time/limits.hpp"

namespace ackboard {

struct Intervention {
  // The faults that are left out. The numbers of a search's injected faults follow those of the board's own.
  std::vector<std::size_t> faults{};
  std::vector<Relaxation> limits{};

  [[nodiscard]] std::size_t size() const { return faults.size() + limits.size(); }
};

struct Experiment {
  Intervention change;
  std::int64_t value = 0;  // of the goal's measure
  std::uint64_t events = 0;
};

// The draft of the board with the change.
BoardDraft changed_draft(const Board& board, const Intervention& change);

// All experiments about one missed goal share a budget of simulated events. It does not depend on the machine
// or on the front end, so each of them tells the same cause.
class Experiments {
 public:
  // Keeps the references.
  Experiments(const RunRecipe& recipe, const Goal& goal, const LateJob& late);

  // Returns nothing if the budget is spent, if the changed board is invalid or never finishes, or if it is
  // only faster because it completes fewer jobs.
  std::optional<Experiment> run(Intervention change);

  // How much of the overrun is gone at this value of the measure. Going beyond the goal adds nothing.
  [[nodiscard]] std::int64_t gain_of(std::int64_t value) const;
  [[nodiscard]] bool removes_most(std::int64_t value) const;
  [[nodiscard]] bool removes_all(std::int64_t value) const { return goal_.met_by(value); }

  [[nodiscard]] bool is_half_spent() const { return spent_ >= budget_ / 2; }
  // Whether the budget has kept an experiment from running.
  [[nodiscard]] bool has_refused() const { return has_refused_; }

 private:
  const RunRecipe& recipe_;
  const Goal& goal_;
  const LateJob& late_;
  std::uint64_t budget_, spent_ = 0;
  bool has_refused_ = false;
};

}  // namespace ackboard
