// The format is that of proc(5).
#include "try/process/thread_call.hpp"

#include <cstdlib>

#include "try/process/proc_file.hpp"

namespace ackboard::trial {

ThreadCall parse_thread_call(const std::string& text) {
  ThreadCall numbers;
  const char* next = text.c_str();
  for (char* end = nullptr;; next = end) {
    const std::uint64_t number = std::strtoull(next, &end, 0);
    if (end == next) return numbers;
    numbers.push_back(number);
  }
}

ThreadCall call_of_thread(pid_t process, pid_t thread) {
  ProcFile file("/proc/" + std::to_string(process) + "/task/" + std::to_string(thread) + "/syscall");
  return parse_thread_call(file.read());
}

long number_of_call(const ThreadCall& call) { return call.size() < 7 ? -1 : static_cast<long>(call[0]); }

}  // namespace ackboard::trial
