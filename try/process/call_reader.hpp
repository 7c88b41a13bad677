// Reads the arguments of a paused system call from the caller's memory. This exists only on Linux.
#pragma once

#include <linux/audit.h>
#include <linux/seccomp.h>

#include <span>

#include "try/process/system_calls.hpp"

namespace ackboard::trial {

#ifdef __x86_64__
inline constexpr std::uint32_t kArchitecture = AUDIT_ARCH_X86_64;
#else
inline constexpr std::uint32_t kArchitecture = AUDIT_ARCH_AARCH64;
#endif

// A call that changes a file, with the positions of its arguments, or -1.
struct FileCall {
  using Change = SystemCall::Change;
  int number;
  Change change;
  int folder, path;
  bool follows_link = false;
  int open_flags = -1, link_flags = -1;  // O_CREAT and the like; AT_SYMLINK_FOLLOW and the like
  int source_folder = -1, source = -1;
};
std::span<const FileCall> file_calls();

// A call that sends a signal, with the position of that argument. The first one names the receiver.
struct SignalCall {
  int number, signal;
};
std::span<const SignalCall> signal_calls();

SystemCall call_of(const seccomp_notif& notice);

}  // namespace ackboard::trial
