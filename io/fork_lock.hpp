// A child of fork() inherits the locks that other threads hold, and no thread releases them there. The C
// library protects its own allocator against that, but a replacement such as that of ASan may not.
#pragma once

#include <unistd.h>

#include <mutex>

namespace ackboard {

// A thread that runs beside a trial holds this whenever it is not asleep.
inline std::mutex& fork_lock() {
  static std::mutex lock;
  return lock;
}

inline pid_t fork_while_others_sleep() {
  const std::scoped_lock lock(fork_lock());
  return fork();
}

}  // namespace ackboard
