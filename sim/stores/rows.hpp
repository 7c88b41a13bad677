// Rows that transactions compete for: totals, statuses, stored offsets, and the effects that conditions read.
// The rules were measured on PostgreSQL (docs/fidelity.md).
//
// A transaction holds the rows of those steps in its `pending_effects` that have BoardStep::locks.
#pragma once

#include "sim/stores/database.hpp"

namespace ackboard {

// Notes the result of a step with StepRole::tests, and returns whether its step may run.
bool meets_condition(Simulation& simulation, const Errand& errand, std::size_t place);

// Like Simulation::stands(), but it includes the writes of the errand's open transaction.
bool stands_in_transaction(Simulation& simulation, const Errand& errand, std::uint8_t effect);

class Rows {
 public:
  Rows(Simulation& simulation, const Errand& errand, const StoreParams& params)
      : simulation_(simulation),
        state_(simulation.state()),
        errand_(errand),
        is_serializable_(params.isolation == Isolation::serializable) {}

  // Takes the step's lock, and does all its work except for applying an effect.
  StepResult run(std::size_t place);
  // Returns false after a serialization failure. Otherwise only the writes remain in `pending_effects`.
  bool commit();
  // Lets the steps that wait for the transaction's rows try again.
  void release();
  // Waits for the transaction that holds this key of the deduplication table, unless that would deadlock.
  StepResult wait_for_key(const BoardStep& step, std::uint64_t key);

 private:
  [[nodiscard]] const MessageRow& message_of(std::uint32_t delivery) const;
  [[nodiscard]] const std::vector<BoardStep>& steps_of(std::uint32_t delivery) const;
  [[nodiscard]] bool is_here(const BoardStep& step, std::uint32_t delivery) const;
  [[nodiscard]] std::size_t offset_place(std::uint32_t delivery) const;
  [[nodiscard]] std::uint64_t row_of(const BoardStep& step, std::uint32_t delivery) const;
  [[nodiscard]] std::uint32_t holder_of(std::uint64_t row) const;
  [[nodiscard]] bool waits_for_this(std::uint32_t transaction) const;
  StepResult lock(std::size_t place);
  void outdate_others(const BoardStep& step);
  StepResult note(What what, StepResult result, std::uint8_t detail = 0);
  TransactionRow& own() { return state_.transactions[errand_.transaction]; }
  bool is_outdated(std::size_t place) {
    return errand_.steps[place].is_inside && (own().outdated >> place & 1U) != 0;
  }

  Simulation& simulation_;
  State& state_;
  const Errand& errand_;
  bool is_serializable_;
};

}  // namespace ackboard
