// What stands on the stage of a level at a moment of a run. The effects, keys and handlers come from
// `explain`; this class adds where the messages are drawn, and where a worker died.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "explain/counts/attempts.hpp"
#include "explain/counts/ledger.hpp"
#include "explain/counts/run_summary.hpp"

namespace ackboard {

// A copy that the queue keeps until it hears "done".
struct Kept {
  JobId job = kNoJob;
  MessageId message = kNoMessage;
  PartId broker = kNoPart;
  std::uint32_t deliveries = 0;  // so far
  Time leased{};                 // when it was last sent, or its lease renewed
  bool is_out = false;           // handed to a worker, which has not answered
};

// Where a worker died: it shows until that worker is up again.
struct Broken {
  PartId part = kNoPart;
  int after = -1;  // the step after which it happened; -1: before the first
  JobId job = kNoJob;
  int opened = -1;  // the step that had opened what is erased now
};

class Scene : public Ledger, public Attempts {
 public:
  explicit Scene(const Board& board) : Ledger(board), Attempts(board), staged_(&board) {}

  // The next entry of the trace.
  void take(const Entry& entry);

  std::vector<Kept> queue;  // in the order of the queue
  std::vector<Broken> broken;
  std::vector<JobId> outbox;    // committed rows that no relay has published
  std::vector<JobId> relayed;   // published by a relay, and not yet stored
  std::vector<JobId> selected;  // by scans, in the order of time

  // The attempt that started last at this replica; by default, at any replica of the worker on the stage.
  [[nodiscard]] const Held* latest(PartId replica = kNoPart) const;
  [[nodiscard]] bool is_down(PartId part) const {
    return std::any_of(broken.begin(), broken.end(),
                       [part](const Broken& each) { return each.part == part; });
  }

 private:
  void take_of_queue(const Entry& entry);

  const Board* staged_;
};

// The place of the first step of that role; -1: none.
template <class Step>
int step_with(const std::vector<Step>& steps, StepRole role) {
  for (std::size_t at = 0; at < steps.size(); ++at) {
    if (steps[at].role == role) return static_cast<int>(at);
  }
  return -1;
}
// Whether the part is a replica of the worker on the stage, which is worker_of().
bool is_on_stage(const Board& board, PartId part);
// Which replica of its component the part is, from 0.
std::size_t replica_index(const Board& board, PartId part);
// The broker that delivers to that worker.
PartId broker_of(const Board& board);
// Whether that broker is a webhook sender, which has a log of failures instead of a dead-letter queue.
bool has_sender(const Board& board);
// How long that broker waits for the acknowledgment of this delivery, from 1. Zero if it has no such limit.
Duration lease_of(const Board& board, std::uint32_t delivery);
// The first relay, which publishes an outbox to another broker; kNoPart if there is none.
PartId relay_of(const Board& board);
// Whether the customers' money is at somebody else's, where no rollback reaches.
bool is_elsewhere(const Board& board);

}  // namespace ackboard
