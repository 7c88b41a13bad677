// What Linux shows of how another process waits for one of its descriptors.
#pragma once

#include <sys/types.h>

#include <cstdint>

namespace ackboard::trial {

// Whether the thread is blocked in a read of the descriptor, or in a poll that includes it.
bool waits_for_descriptor(pid_t process, pid_t thread, int descriptor);
// The value with which the process has registered the descriptor with epoll, or 0.
std::uint64_t epoll_data(pid_t process, int descriptor);

}  // namespace ackboard::trial
