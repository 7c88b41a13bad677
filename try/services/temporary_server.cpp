#include "try/services/temporary_server.hpp"

#include <fcntl.h>
#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <thread>

#include "try/core/timeouts.hpp"
#include "try/process/blocking_command.hpp"
#include "try/process/own_server.hpp"
#include "try/services/sql/database.hpp"

namespace ackboard::trial {
namespace {

constexpr Millis kServerStart{90'000};

}  // namespace

bool has_temporary_server(const TrialOptions& options) {
  return is_temporary_database(options.setting("database")) ||
         std::ranges::any_of(options.pairs("proxy"),
                             [](const auto& each) { return each.second == kTemporary; });
}

TemporaryServer::TemporaryServer(std::string title, std::function<bool()> interrupted)
    : title_(std::move(title)), interrupted_(std::move(interrupted)) {}

TemporaryServer::~TemporaryServer() { stop(SIGQUIT); }

// PostgreSQL refuses to run as root, and a server without a password must not lend those rights to its
// clients.
bool TemporaryServer::make_folder() {
  bool is_made = mkdir(folder_.c_str(), 0700) == 0;
  if (is_made && geteuid() == 0) {
    const passwd* user = getpwnam("postgres");
    if (user == nullptr) user = getpwnam("nobody");
    if (user != nullptr) owner_ = {user->pw_uid, user->pw_gid};
    is_made = owner_ && chmod(guard_.folder().c_str(), 0711) == 0 &&
              chown(folder_.c_str(), owner_->first, owner_->second) == 0;
  }
  if (!is_made)
    fail("As root, Ackboard needs the user postgres or nobody, and must be able to give that user a folder.");
  return is_made;
}

Launch TemporaryServer::as_owner(std::vector<std::string> command) const {
  // On macOS, PostgreSQL refuses to start without a valid locale. So does Redis.
  Launch what{std::move(command), {{"LC_ALL", "C"}}};
  what.before_exec = [this] {
    if (owner_ && (setgroups(0, nullptr) != 0 || setgid(owner_->second) != 0 || setuid(owner_->first) != 0))
      _exit(126);
    if (chdir(folder_.c_str()) != 0) _exit(126);
  };
  return without_inherited_settings(what);
}

void TemporaryServer::fail(const std::string& output) {
  ending_.end = interrupted_() ? TrialEnd::interrupted : TrialEnd::bad_input;
  if (ending_.end == TrialEnd::interrupted) return;
  ending_.trouble = "the temporary " + title_ + " did not start";
  if (owner_ && output.empty())
    ending_.trouble += ". It cannot run as root, so another user must be able to enter " +
                       std::filesystem::temp_directory_path().string() + "; set TMPDIR=/tmp";
  ending_.output = output;
}

void TemporaryServer::run(std::vector<std::string> command,
                          const std::function<bool(const std::string&)>& is_ready) {
  Launch server = as_owner(std::move(command));
  server.output = open(log_.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  const Launched launched = launch(server, guard_);
  close(server.output);
  if (launched.fault == 0) server_ = launched.group;
  const auto end = std::chrono::steady_clock::now() + kServerStart;
  while (server_ > 0 && !interrupted_() && std::chrono::steady_clock::now() < end) {
    if (is_ready(log_)) return;
    if (waitpid(server_, nullptr, WNOHANG) != 0) guard_.forget(std::exchange(server_, -1));
    std::this_thread::sleep_for(Timeouts::kFastPoll);
  }
  fail(end_of_file(log_));
}

bool TemporaryServer::has_exited() const { return server_ > 0 && has_server_exited(server_); }

Ending TemporaryServer::exit_ending() const {
  return {TrialEnd::harness_fault, "the temporary " + title_ + " exited during the trial", "",
          end_of_file(log_)};
}

// At SIGINT or SIGTERM a server saves its data, which can take long.
void TemporaryServer::stop(int signal) {
  if (server_ <= 0) return;
  ::kill(server_, signal);
  const bool saves = signal == SIGINT || signal == SIGTERM;
  const auto end = std::chrono::steady_clock::now() + (saves ? kServerStart : Timeouts::kExit);
  while (waitpid(server_, nullptr, WNOHANG) == 0) {
    if (std::chrono::steady_clock::now() > end) kill_group(server_);
    std::this_thread::sleep_for(Timeouts::kRetirePoll);
  }
  guard_.forget(std::exchange(server_, -1));
}

}  // namespace ackboard::trial
