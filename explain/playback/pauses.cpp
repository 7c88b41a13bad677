#include "explain/playback/pauses.hpp"

namespace ackboard {

const Fault* pause_at(const Board& board, const Entry& entry) {
  if (entry.what != What::slowed) return nullptr;
  const std::string& part = board.parts[index(entry.part)].drafted;
  const std::int64_t job = job_number(entry.job), delivery = entry.delivery;
  const Fault* pause = nullptr;
  for (const Fault& fault : board.faults) {
    const bool is_at_part = (fault.question == Question::pausing || fault.question == Question::working) &&
                            board.parts[fault.place].drafted == part;
    if (!is_at_part && fault.question != Question::travelling) continue;
    const std::int64_t selected = fault.select.delivery.value_or(Selector::kAny);
    if (fault.select.job.value_or(job) != job || (selected != Selector::kAny && selected != delivery))
      continue;
    const BoardHandler* const handler = board.handler_at(entry);
    if (!fault.select.handler.empty() &&
        (handler == nullptr || !fault.subscribers[index(handler->subscriber)]))
      continue;
    if (fault.question != Question::pausing || pause != nullptr) return nullptr;
    pause = &fault;
  }
  return pause;
}

}  // namespace ackboard
