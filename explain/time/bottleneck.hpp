// Tells from the state of a run what keeps a job from advancing. A queued job waits for whatever the workers
// ahead of it wait for.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "explain/time/critical_path.hpp"

namespace ackboard {

class BottleneckProbe {
 public:
  // Each use has the number of workers that it accounts for.
  using Weights = std::vector<std::pair<TimeUse, std::int64_t>>;

  explicit BottleneckProbe(const RunPass& pass);  // keeps a reference

  // Call this after each event of the pass.
  void follow();
  // What the leg's time is spent on until the next event. The result is never empty.
  [[nodiscard]] Weights uses_of(const PathLeg& leg) const;

 private:
  // The requests that wait for a part's `concurrency`.
  struct SlotQueue {
    Time next_free{};
    std::deque<std::pair<EntryId, Time>> waiting;  // each `queued` entry, and when its work begins
  };

  [[nodiscard]] What what_of(EntryId id) const { return whats_[index(id)]; }
  [[nodiscard]] std::span<const AttemptRow> workers_of(PartId consumer) const;
  [[nodiscard]] bool has_idle_worker(LinkId link) const;
  [[nodiscard]] std::optional<TimeUse> outage_of(PartId part) const;
  [[nodiscard]] std::optional<TimeUse> outage_of(LinkId link) const;
  [[nodiscard]] TimeUse use_of_worker(PartId consumer, const AttemptRow& worker) const;
  [[nodiscard]] TimeUse use_of_request(const CallRow& call) const;
  [[nodiscard]] TimeUse in_handler(const PathLeg& leg) const;
  [[nodiscard]] TimeUse while_unsettled(const MessageRow& message) const;
  [[nodiscard]] Weights in_queue(const MessageRow& message) const;
  [[nodiscard]] Weights in_buffer(const MessageRow& message, PartId consumer) const;
  // `limit` replaces the wait for a worker if more workers would not be used.
  [[nodiscard]] Weights behind_workers(std::span<const LinkId> links, std::optional<TimeUse> limit) const;
  [[nodiscard]] std::optional<TimeUse> partition_limit(const BrokerQueue& queue) const;

  // If deliveries that no handler runs take up the limit, returns what they wait for.
  [[nodiscard]] std::optional<TimeUse> behind_abandoned(const MessageRow& message, TimeUse limit) const;
  void follow_delivery(const Entry& entry);

  const RunPass& pass_;
  const Board& board_;
  const State& state_;
  std::vector<What> whats_;  // by EntryId
  std::map<PartId, SlotQueue> slots_;
  std::set<MessageId> abandoned_;          // unsettled, and no acknowledgment will come
  std::map<MessageId, PartId> slow_acks_;  // with their consumers
};

}  // namespace ackboard
