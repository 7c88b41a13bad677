// The things that a job spends its time on.
#pragma once

#include <cstdint>

#include "sim/ids.hpp"

namespace ackboard {

// Each has a row in overrun.cpp.
enum class Spent : std::uint8_t {
  arrival,  // the job is not due yet
  network,
  handler,
  dependency,  // a store or service works on a request
  // In a queue or a prefetch buffer:
  worker,
  redeliveries,  // the workers are busy with messages that were delivered before
  prefetch,      // a worker is idle, but its consumer may take no more messages
  buffer,        // a busy consumer has prefetched the message, and another one is idle
  batch,         // the message is behind others in its batch, and a worker is idle
  partition,     // the partition's consumer is busy, and another one is idle
  message_group,
  unsettled_limit,
  earlier_lease,  // of an abandoned message that holds its group, or a place under that limit
  // In a handler, or in a queue behind such handlers:
  key_lock,
  row_lock,
  concurrency,
  rate_limit,
  response_timeout,
  retry_pause,
  requeue_delay,
  // Between two deliveries or messages:
  lease,
  claim,  // one delivery after another finds the job's key claimed
  redelivery_delay,
  acknowledgment,
  redrive,
  republish,
  relay,
  scan,
  delay,  // of a message, or of a producer's later message
  // Anywhere:
  restart,
  connection,
  rebalance,
  pause,  // stays last
};

struct TimeUse {
  Spent on{};
  PartId part = kNoPart;  // has the limit, or does the work
  friend bool operator==(const TimeUse&, const TimeUse&) = default;
};

}  // namespace ackboard
