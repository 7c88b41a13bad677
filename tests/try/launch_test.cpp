// The start of a process.
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>

#include "tests/support/catch.hpp"
#include "try/process/processes.hpp"
#include "try/process/system_calls.hpp"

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

// Python's handlers lack SA_RESTART, and its mkdir() does not try again.
TEST_CASE("a signal does not interrupt a call that Ackboard has received", "[real]") {
  const ProcessGuard guard;
  Loop loop;
  SystemCallWatch watch(loop.io());
  const std::string folder = guard.folder() + "/made";
  Launch python{
      {"python3", "-Bc",
       "import os, signal, sys; signal.signal(signal.SIGUSR1, lambda *_: 0); os.mkdir(sys.argv[1])", folder},
      {}};
  python.before_exec = watch.prepare({.files = true});
  const pid_t process = launch(python, guard).group;
  REQUIRE(watch.start());
  const auto serve = [&]() -> Task<> {
    for (;;) {
      const std::optional<SystemCall> call = co_await watch.next();
      if (!call) co_return;
      if (call->file == folder) {
        kill(call->thread, SIGUSR1);
        co_await loop.sleep(Millis(100));
        CHECK_FALSE(is_running(call->thread));
      }
      CHECK(watch.resume(*call));
      if (call->file == folder) co_return;
    }
  };
  loop.spawn(serve());
  loop.io().run();
  int status = -1;
  waitpid(process, &status, 0);
  CHECK(status == 0);
}

}  // namespace ackboard::trial::launch_test
