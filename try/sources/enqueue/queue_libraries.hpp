// Shell commands that end the locks of BullMQ and pg-boss without waiting for their timers.
//
// A trial in real time uses them for the job of a killed or frozen worker. If a running worker drops a job,
// BullMQ recovers it by itself. For pg-boss, Ackboard retries or dead-letters it after 10 idle seconds, or a
// longer --wait. A dead letter that no worker takes in 10 s is lost.
#pragma once

#include "try/live/queue_watch.hpp"

namespace ackboard::trial {

struct QueueLibrary {
  std::string name{};
  // Does what the library does when the active jobs of one queue time out. It is empty if no command is
  // known.
  std::string expire{};
  // Whether a worker renews its lock while it runs. Otherwise a job that it has dropped stays locked for
  // long.
  bool renews_locks = true;
};

// The library of the queue that has this entry.
QueueLibrary library_for(const QueueEntry& entry, const QueueWatch& watch, const TrialOptions& options);

}  // namespace ackboard::trial
