// The start of a process.
#include <poll.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>

#include "tests/support/catch.hpp"
#include "try/process/processes.hpp"

namespace ackboard::trial::launch_test {

TEST_CASE("a launch waits for the exec, although signals interrupt it") {
  const ProcessGuard guard;
  using SignalAction = struct sigaction;
  SignalAction interrupting{}, earlier{};
  interrupting.sa_handler = [](int) {};  // like Asio's handler, it lacks SA_RESTART
  sigaction(SIGCHLD, &interrupting, &earlier);
  Launch missing{{"/no/such/program"}, {}};
  missing.before_exec = [] {
    for (int i = 0; i < 10; ++i) {
      kill(getppid(), SIGCHLD);
      poll(nullptr, 0, 5);
    }
  };
  CHECK(launch(missing, guard).fault == ENOENT);
  sigaction(SIGCHLD, &earlier, nullptr);
}

}  // namespace ackboard::trial::launch_test
