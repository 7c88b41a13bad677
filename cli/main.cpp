#include <unistd.h>

#include <array>
#include <csignal>
#include <string>
#include <tuple>
#include <vector>

#include "cli/commands/command_line.hpp"
#include "cli/log_guard.hpp"

#if defined(ACKBOARD_STATIC) && defined(__GLIBC__)
#include <nss.h>
#endif

namespace {

// The guard of a trial ends its processes when this one exits.
[[maybe_unused]] void report_crash(int /*signal*/) {
  constexpr std::string_view kText =
      "\nackboard: internal error: Ackboard crashed. This is a bug in Ackboard, and not in your code. "
      "Please report it with your command.\n";
  std::ignore = write(STDERR_FILENO, kText.data(), kText.size());
  _exit(static_cast<int>(ackboard::ExitStatus::internal_fault));
}

// A sanitizer keeps its own handlers. The second stack is for an overflow of the first.
void watch_for_crashes() {
#ifndef __EMSCRIPTEN__
  static std::array<char, 1U << 17U> memory;
  stack_t stack{};
  if (sigaltstack(nullptr, &stack) == 0 && (stack.ss_flags & SS_DISABLE) != 0) {
    stack = {};
    stack.ss_sp = memory.data();
    stack.ss_size = memory.size();
    sigaltstack(&stack, nullptr);
  }
  for (const int signal : {SIGSEGV, SIGBUS, SIGABRT, SIGFPE, SIGILL}) {
    struct sigaction action {};
    if (sigaction(signal, nullptr, &action) != 0 || action.sa_handler != SIG_DFL) continue;
    action.sa_handler = report_crash;
    action.sa_flags = SA_ONSTACK;
    sigaction(signal, &action, nullptr);
  }
#endif
}

}  // namespace

int main(int count, char** words) {
#if defined(ACKBOARD_STATIC) && defined(__GLIBC__)
  // Only these name services are built into glibc. A static program can crash in one that it loads from the
  // system, such as systemd's.
  __nss_configure_lookup("passwd", "files");
  __nss_configure_lookup("hosts", "files dns");
#endif
  watch_for_crashes();
  // A reader that has gone away shows as a failed write, so that what is written to files is still finished.
  std::signal(SIGPIPE, SIG_IGN);
  std::signal(SIGXFSZ, SIG_IGN);  // likewise a file that `ulimit -f` lets grow no further
  ackboard::Console console = ackboard::process_console();
  ackboard::LogGuard guarded_out(console.out), guarded_error(console.error);
  const std::vector<std::string> arguments(count > 0 ? words + 1 : words, words + count);
  return static_cast<int>(ackboard::run_command_line(arguments, console));
}
