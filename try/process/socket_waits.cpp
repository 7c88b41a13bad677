// The formats are those of proc(5).
#include "try/process/socket_waits.hpp"

#include <fcntl.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/syscall.h>
#endif

#include <fstream>
#include <sstream>

#include "try/process/processes.hpp"
#include "try/process/thread_call.hpp"

namespace ackboard::trial {
namespace {

// A line is "tfd: 7 events: 8000201d data: 7f3a...".
std::optional<std::uint64_t> data_in_epoll(pid_t process, int epoll, int descriptor) {
  std::ifstream file("/proc/" + std::to_string(process) + "/fdinfo/" + std::to_string(epoll));
  for (std::string line, first, word; std::getline(file, line);) {
    int watched = -1;
    std::uint64_t data = 0;
    std::istringstream(line) >> first >> watched >> word >> word >> word >> std::hex >> data;
    if (first == "tfd:" && watched == descriptor) return data;
  }
  return std::nullopt;
}

[[maybe_unused]] int first_polled_descriptor(pid_t process, std::uint64_t address) {
  int descriptor = -1;
  const int memory = open(("/proc/" + std::to_string(process) + "/mem").c_str(), O_RDONLY | O_CLOEXEC);
  if (memory < 0) return -1;
  const bool is_read = pread(memory, &descriptor, sizeof descriptor, static_cast<off_t>(address)) > 0;
  close(memory);
  return is_read ? descriptor : -1;
}

}  // namespace

bool waits_for_descriptor(pid_t process, pid_t thread, [[maybe_unused]] int descriptor) {
  const ThreadCall call = call_of_thread(process, thread);
  [[maybe_unused]] const std::uint64_t argument = call.size() > 1 ? call[1] : 0;
  switch (number_of_call(call)) {
#ifdef __linux__
    case SYS_read:
    case SYS_readv:
    case SYS_recvfrom:
      return static_cast<int>(argument) == descriptor;
#ifdef SYS_poll
    case SYS_poll:
#endif
    case SYS_ppoll:
      return first_polled_descriptor(process, argument) == descriptor;
#ifdef SYS_epoll_wait
    case SYS_epoll_wait:
#endif
    case SYS_epoll_pwait:
      return data_in_epoll(process, static_cast<int>(argument), descriptor).has_value();
#endif
    default:
      return false;
  }
}

std::uint64_t epoll_data(pid_t process, int descriptor) {
  for (const auto& [epoll, name] : open_files(process)) {
    if (name != "anon_inode:[eventpoll]") continue;
    if (const auto data = data_in_epoll(process, epoll, descriptor)) return *data;
  }
  return 0;
}

}  // namespace ackboard::trial
