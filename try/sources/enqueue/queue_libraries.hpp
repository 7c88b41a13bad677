// Shell commands that end the locks of BullMQ and pg-boss without waiting for their timers.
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

// The text as one word of a shell command.
std::string shell_word(const std::string& text);

}  // namespace ackboard::trial
