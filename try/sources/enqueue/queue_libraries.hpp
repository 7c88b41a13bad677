// Shell commands for the queue libraries that Ackboard knows, BullMQ and pg-boss. They replace --unfinished.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

struct QueueLibrary {
  std::string name;
  // Prints "QUEUE<tab>DATA" for each unfinished job of each queue in the store.
  std::string list;
  // Does what the library does when the active jobs of the queue $QUEUE time out.
  std::string expire;
  // Whether a worker renews its lock while it runs. Otherwise a job that it has dropped stays locked for
  // long.
  bool renews_locks = false;
};

// The libraries that the stores of this trial can hold.
std::vector<QueueLibrary> possible_libraries(const TrialOptions& options);

// The text as one word of a shell command.
std::string shell_word(const std::string& text);

}  // namespace ackboard::trial
