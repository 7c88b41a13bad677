// Sources: kill(2) and pid_namespaces(7).
#include "try/protection/signal_rules.hpp"

#include <unistd.h>

#include <csignal>
#include <format>

#include "try/process/view/file_tree.hpp"

namespace ackboard::trial {
namespace {

bool descends_from_ackboard(pid_t process) {
  for (pid_t each = parent_of(process); each > 0; each = parent_of(each)) {
    if (each == getpid()) return true;
  }
  return false;
}

// A process in a namespace of its own can name only the processes in that.
bool has_own_process_ids(pid_t thread) {
  std::error_code gone;
  return fs::read_symlink(std::format("/proc/{}/ns/pid", thread), gone) !=
             fs::read_symlink("/proc/self/ns/pid", gone) &&
         !gone;
}

// A group lies in one session, so any member stands for all. Returns 0 for a group without members.
pid_t member_of(pid_t group) {
  if (getpgid(group) == group) return group;
  for (const std::string& name : names_in("/proc")) {
    const auto process = static_cast<pid_t>(std::strtol(name.c_str(), nullptr, 10));
    if (process > 0 && getpgid(process) == group) return process;
  }
  return 0;
}

}  // namespace

Ruling rule_on_signal(const SystemCall& call, const Caller& caller, const ProcessGuard& guard) {
  if (call.receiver == 0 || call.receiver == call.process() || has_own_process_ids(call.thread)) return {};
  std::string receiver = "every process";
  if (call.receiver != -1) {
    const pid_t process = call.receiver > 0 ? call.receiver : member_of(-call.receiver);
    if (process == 0) return failed_quietly(ESRCH);
    if (getsid(process) == getsid(call.thread) || descends_from_ackboard(process) ||
        guard.has_started(process))
      return {};
    receiver = std::format("process {} ({})", process, process_name(process));
    if (::kill(process, 0) != 0) return failed_quietly(errno);
  }
  return denied(std::format(
      "Ackboard denied {}'s signal to {}, because the trial did not start it. If a start script stops an "
      "earlier server, remove its PID file with --migrate, or give Ackboard the server's own command",
      caller.title(), receiver));
}

}  // namespace ackboard::trial
