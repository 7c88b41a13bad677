// The system call in which a thread of another process is blocked.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string>
#include <vector>

namespace ackboard::trial {

// The number of the call, and then its six arguments. It is shorter if the thread is in no call.
using ThreadCall = std::vector<std::uint64_t>;

// Takes the text of /proc/PID/task/TID/syscall.
ThreadCall parse_thread_call(const std::string& text);
ThreadCall call_of_thread(pid_t process, pid_t thread);
// Returns -1 if the thread runs, is in no call, or could not be read.
long number_of_call(const ThreadCall& call);

}  // namespace ackboard::trial
