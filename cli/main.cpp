#include <csignal>
#include <string>
#include <vector>

#include "cli/commands/command_line.hpp"
#include "cli/log_guard.hpp"

#if defined(ACKBOARD_STATIC) && defined(__GLIBC__)
#include <nss.h>
#endif

int main(int count, char** words) {
#if defined(ACKBOARD_STATIC) && defined(__GLIBC__)
  // Only these name services are built into glibc. A static program can crash in one that it loads from the
  // system, such as systemd's.
  __nss_configure_lookup("passwd", "files");
  __nss_configure_lookup("hosts", "files dns");
#endif
  // A reader that has gone away shows as a failed write, so that what is written to files is still finished.
  std::signal(SIGPIPE, SIG_IGN);
  std::signal(SIGXFSZ, SIG_IGN);  // likewise a file that `ulimit -f` lets grow no further
  ackboard::Console console = ackboard::process_console();
  ackboard::LogGuard guarded_out(console.out), guarded_error(console.error);
  const std::vector<std::string> arguments(count > 0 ? words + 1 : words, words + count);
  return static_cast<int>(ackboard::run_command_line(arguments, console));
}
