#include "try/process/blocking_command.hpp"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstring>
#include <fstream>
#include <thread>

#include "try/core/limits.hpp"
#include "try/core/net/loop.hpp"

namespace ackboard::trial {

CommandResult run_to_end(Launch what, const ProcessGuard& guard, const std::function<bool()>& must_stop,
                         Loop* loop) {
  const std::string log = guard.folder() + "/command.log";
  what.output = open(log.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  const Launched launched = launch(what, guard);
  int status = -1;
  while (launched.fault == 0 && waitpid(launched.group, &status, WNOHANG) == 0) {
    if (must_stop() || lseek(what.output, 0, SEEK_END) > static_cast<off_t>(limits::kCommandOutput.most))
      kill_group(launched.group);
    if (loop == nullptr) {
      std::this_thread::sleep_for(Timeouts::kFastPoll);
    } else {
      const auto keeps_waiting = asio::make_work_guard(loop->io());
      loop->io().restart();
      loop->io().run_for(Timeouts::kFastPoll);
    }
  }
  close(what.output);
  if (launched.fault != 0) return {false, what.command.front() + ": " + std::strerror(launched.fault)};
  kill_group(launched.group);
  guard.forget(launched.group);
  return {status == 0, end_of_file(log)};
}

std::string end_of_file(const std::string& path) {
  constexpr std::streamoff kMostBytes = 4'000;
  std::ifstream file(path, std::ios::binary | std::ios::ate);
  const bool is_long = file.tellg() > kMostBytes;
  file.seekg(is_long ? file.tellg() - kMostBytes : std::streampos(0));
  std::string text(std::istreambuf_iterator<char>(file), {});
  // A line that has lost its start could show the rest of a secret.
  if (is_long) text.erase(0, text.find('\n')).insert(0, "...");
  return text;
}

}  // namespace ackboard::trial
