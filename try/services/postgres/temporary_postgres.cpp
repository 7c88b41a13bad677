#include "try/services/postgres/temporary_postgres.hpp"

#include <fcntl.h>
#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <boost/algorithm/string/replace.hpp>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <thread>

#include "io/files/whole_file.hpp"
#include "io/text/shell_words.hpp"
#include "try/core/timeouts.hpp"
#include "try/process/blocking_command.hpp"

namespace ackboard::trial {
namespace {

constexpr Millis kPostgresStart{90'000};

bool has_postgres_programs(const std::string& folder) {
  return is_there(folder + "/initdb") && is_there(folder + "/postgres");
}

// Debian, Red Hat and Homebrew keep the server's programs out of PATH, in a folder for each version.
std::string postgres_programs() {
  for (const std::string& folder : program_folders()) {
    if (folder.starts_with('/') && has_postgres_programs(folder)) return folder;
  }
  std::pair<long, std::string> newest;
  std::error_code missing;
  for (const char* const parent : {"/usr/lib/postgresql", "/usr", "/opt/homebrew/opt", "/usr/local/opt"}) {
    for (const auto& entry : std::filesystem::directory_iterator(parent, missing)) {
      const std::string name = entry.path().filename(), folder = entry.path() / "bin";
      const std::size_t digits = std::min(name.size(), name.find_first_of("0123456789"));
      if (has_postgres_programs(folder))
        newest = std::max(newest, std::pair(std::strtol(name.c_str() + digits, nullptr, 10), folder));
    }
  }
  return newest.second;
}

// This file has the server's state on its eighth line. Another server on the same port cannot fake that.
bool is_postgres_ready(const std::string& data) {
  return read_whole_file(data + "/postmaster.pid").value_or("").find("\nready") != std::string::npos;
}

}  // namespace

TemporaryPostgres::TemporaryPostgres(std::string database, std::function<bool()> interrupted,
                                     const std::set<std::string>& roles)
    : database_(std::move(database)), programs_(postgres_programs()), interrupted_(std::move(interrupted)) {
  if (programs_.empty()) {
    ending_.end = TrialEnd::bad_input;
    ending_.trouble =
        "PostgreSQL's server is not installed on this machine. Install it (on Debian: apt-get install "
        "postgresql), or name a running test database: --database "
        "postgres://USER:PASSWORD@127.0.0.1:PORT/NAME";
    return;
  }
  if (!make_folder()) {
    fail("As root, Ackboard needs the user postgres or nobody, and must be able to give that user a folder.");
    return;
  }
  std::string sql = "create database " + database_;
  for (const std::string& role : roles)
    sql += "\ncreate user \"" + boost::replace_all_copy(role, "\"", "\"\"") + '"';
  const char* const script =
      R"("$0/initdb" -D data -U postgres --auth=trust -E UTF8 --no-locale --no-sync >/dev/null && )"
      R"(printf '%s\n' "$1" | "$0/postgres" --single -F -D data postgres >/dev/null)";
  const CommandResult result =
      run_to_end(as_owner({"/bin/sh", "-c", script, programs_, sql}), guard_, interrupted_);
  if (!result.succeeded) fail(result.output);
  // A killed server leaves a System V shared memory segment, whose ID is on the seventh line.
  std::ofstream(guard_.folder() + "/postgres.cleanup")
      << "ipcrm -m \"$(awk 'NR == 7 { print $2 }' " << ackboard::shell_word(folder_ + "/data/postmaster.pid")
      << ")\"\n";
}

TemporaryPostgres::~TemporaryPostgres() { stop(SIGQUIT); }

bool TemporaryPostgres::make_folder() {
  if (mkdir(folder_.c_str(), 0700) != 0) return false;
  if (geteuid() != 0) return true;
  const passwd* user = getpwnam("postgres");
  if (user == nullptr) user = getpwnam("nobody");
  if (user == nullptr) return false;
  owner_ = {user->pw_uid, user->pw_gid};
  return chmod(guard_.folder().c_str(), 0711) == 0 && chown(folder_.c_str(), user->pw_uid, user->pw_gid) == 0;
}

Launch TemporaryPostgres::as_owner(std::vector<std::string> command) const {
  // On macOS, the server refuses to start without a valid locale.
  Launch what{std::move(command), {{"LC_ALL", "C"}}};
  what.before_exec = [this] {
    if (owner_ && (setgroups(0, nullptr) != 0 || setgid(owner_->second) != 0 || setuid(owner_->first) != 0))
      _exit(126);
    if (chdir(folder_.c_str()) != 0) _exit(126);
  };
  return what;
}

void TemporaryPostgres::fail(const std::string& output) {
  ending_.end = interrupted_() ? TrialEnd::interrupted : TrialEnd::bad_input;
  if (ending_.end == TrialEnd::interrupted) return;
  ending_.trouble = "the temporary PostgreSQL of " + programs_ + " did not start";
  if (owner_ && output.empty())
    ending_.trouble += ". It cannot run as root, so another user must be able to enter " +
                       std::filesystem::temp_directory_path().string() + "; set TMPDIR=/tmp";
  ending_.output = output;
}

void TemporaryPostgres::start(std::uint16_t port) {
  if (ending_.end != TrialEnd::tried) return;
  stop(SIGINT);
  port_ = port;
  Launch server = as_owner({programs_ + "/postgres", "-D", "data", "-F", "-h", "127.0.0.1", "-p",
                            std::to_string(port), "-k", "", "-c", "dynamic_shared_memory_type=mmap"});
  const std::string log = guard_.folder() + "/postgres.log";
  server.output = open(log.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  const Launched launched = launch(server, guard_);
  close(server.output);
  if (launched.fault == 0) server_ = launched.group;
  const auto end = std::chrono::steady_clock::now() + kPostgresStart;
  while (server_ > 0 && !interrupted_() && std::chrono::steady_clock::now() < end) {
    if (is_postgres_ready(folder_ + "/data")) return;
    if (waitpid(server_, nullptr, WNOHANG) != 0) guard_.forget(std::exchange(server_, -1));
    std::this_thread::sleep_for(Timeouts::kFastPoll);
  }
  fail(end_of_file(log));
}

// SIGINT saves the data, and SIGQUIT does not. After either, the server waits for its child processes.
void TemporaryPostgres::stop(int signal) {
  if (server_ <= 0) return;
  ::kill(server_, signal);
  const auto end = std::chrono::steady_clock::now() + (signal == SIGINT ? kPostgresStart : Timeouts::kExit);
  while (waitpid(server_, nullptr, WNOHANG) == 0) {
    if (std::chrono::steady_clock::now() > end) kill_group(server_);
    std::this_thread::sleep_for(Timeouts::kRetirePoll);
  }
  guard_.forget(std::exchange(server_, -1));
}

std::string TemporaryPostgres::url() const {
  return "postgresql://postgres@127.0.0.1:" + std::to_string(port_) + "/" + database_;
}

}  // namespace ackboard::trial
