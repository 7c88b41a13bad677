// Holds back one delivery, so that the job's other messages overtake it. No pause of a handler can do that in
// a worker with one thread, and none within the assumptions lasts until a long `delay` is over.
#pragma once

#include <vector>

#include "sim/search/run_judge.hpp"

namespace ackboard {

struct HeldMessage {
  FaultPoint point;  // with Question::travelling
  Time at;           // when the hold begins
  Duration longest;
  // The holds that end just after another handler of the job has begun, and just after its last step.
  std::vector<Duration> until_begun{}, until_done{};
};

// Returns one for each first delivery of those jobs. A hold lasts at most the pause that the file assumes. If
// it assumes none, a hold may also outlast the longest `delay`. A hold on the link ends with a lease or a
// timeout, and may block the consumer. So the handlers that cannot overtake it get a hold in the queue.
std::vector<HeldMessage> held_messages(const Board& board, const SearchOptions& options,
                                       const std::vector<JobId>& jobs);

}  // namespace ackboard
