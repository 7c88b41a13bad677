// A rebalance in the middle of a batch. Its five payments come in three batches:
//   1 and 2   The rebalance begins while the first is paused.
//   3 and 4   A cooperative consumer fetches them while it rejoins, when it cannot commit.
//   5         It follows the rebalance, and its commit covers whatever the consumer has dropped.
#pragma once

#include "try/sources/kafka/coordinator.hpp"
#include "try/sources/kafka/run_log.hpp"

namespace ackboard::trial::kafka {

class Rebalance : private SourceContext {
 public:
  Rebalance(const SourceContext& context, Coordinator& coordinator)
      : SourceContext(context), coordinator_(coordinator) {}

  static std::vector<std::vector<Message>> batches_of(const Wave& wave);
  // Returns when the paused process may go on. The rest of the rebalance follows in the background.
  Task<> begin(ConsumerPointer paused, Ownership ownership);
  // Whether the record must wait. `is_first` tells that all earlier records are committed.
  [[nodiscard]] bool withholds(const Run& run, const LogEntry& entry, bool is_first) const;
  [[nodiscard]] bool is_running() const { return last_batch_.has_value(); }

 private:
  Task<> complete(ConsumerPointer consumer, Ownership ownership);
  Task<> until_members(Coordinator::Phase phase, ConsumerPointer consumer, Millis limit);

  Coordinator& coordinator_;
  std::optional<std::uint32_t> last_batch_;  // that the consumer may fetch, from 0
};

}  // namespace ackboard::trial::kafka
