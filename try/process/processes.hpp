// Processes that a trial starts, and the promise that none of them outlives it.
//
// Each is the leader of a process group of its own, and whatever ends it ends the group. Should Ackboard
// itself be killed, a guard does it: a small process that knows all groups and wakes up when its pipe from
// Ackboard closes. What left its group, as daemons do, is known by a variable of its environment.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "try/process/trial_folder.hpp"

namespace ackboard::trial {

inline constexpr const char* kLookupLog = "/ackboard-lookups.log";  // in a trial folder; see HostNames

// Fails if no trial can run with this working directory or TMPDIR.
std::expected<void, std::string> check_trial_folders();

// Cleans up after each trial that was killed together with its guard.
void remove_abandoned_trials();

class ProcessGuard {
 public:
  ProcessGuard();
  ~ProcessGuard();  // ends what is left
  ProcessGuard(const ProcessGuard&) = delete;
  ProcessGuard& operator=(const ProcessGuard&) = delete;

  // The group has ended; its number may soon be somebody else's.
  void forget(pid_t group) const;
  // Whether the process inherits the mark of this guard, or of one whose folder lies in this one's.
  [[nodiscard]] bool has_started(pid_t process) const;
  [[nodiscard]] int pipe() const { return pipe_; }
  // For files of the trial; it goes with the guard.
  [[nodiscard]] const std::string& folder() const { return folder_; }

 private:
  int pipe_ = -1;
  pid_t process_ = -1;
  std::string folder_;
  int lock_ = -1;
};

// Should Ackboard be killed while this lives, a small process writes these bytes to that socket, a moment
// after the other connections have ended.
class LastWords {
 public:
  LastWords(int socket, const std::string& bytes);
  ~LastWords();  // they are never said
  LastWords(const LastWords&) = delete;
  LastWords& operator=(const LastWords&) = delete;

 private:
  int pipe_ = -1;
  pid_t process_ = -1;
};

struct Launch {
  std::vector<std::string> command;
  std::vector<std::pair<std::string, std::string>> environment;  // besides our own, and stronger
  int output = -1;                                               // a descriptor for both its streams
  int errors = -1;                                               // another for the second one, if not -1
  std::function<void()> before_exec{};  // runs in the new process, so it must be async-signal-safe
  bool keeps_real_time = false;  // it does not read the SharedClock, which still waits for it to be idle
  int input = -1;                // a descriptor for its standard input, if not -1
};

// The value that the new process would get, which can then be changed.
std::string& variable_of(Launch& what, const std::string& name);
// Adds a library to LD_PRELOAD.
void add_library(Launch& what, const std::string& path);
// For Launch::before_exec: prints the message, and ends the new process.
[[noreturn]] void end_before_exec(std::string_view message);

struct Launched {
  pid_t group = -1;
  int fault = 0;  // an errno: it could not be started
};

// The process reads the SharedClock, if there is one.
Launched launch(const Launch& given, const ProcessGuard& guard);

std::vector<std::string> program_folders();  // of PATH
// The first program of this name in PATH. Empty if there is none. A path stays as it is.
std::string program_path(const std::string& name);

// A shim of pyenv, rbenv or asdf decides at each start anew which version it stands for, which takes longer
// than the program itself. What it has become in this process, to be started directly from then on. Nothing
// where the command is no shim, or the system does not tell.
std::optional<Launch> behind_shim(const std::vector<std::string>& command, pid_t process);

std::vector<pid_t> processes_of(pid_t group);
// A launched process leads a session. Like processes_of(), this includes the children that have formed a
// process group of their own in it, as RQ's do.
void signal_all(pid_t group, int signal);
// The processes that a deployment would signal: the group's leader or, behind a shell or a package manager,
// the programs that it started.
std::vector<pid_t> main_processes(pid_t group);
std::string process_name(pid_t process);
pid_t parent_of(pid_t process);

// SIGKILL to all of the group.
void kill_group(pid_t group);

// Who has the TCP connection from that port to the other, of that group; of those who have inherited it, the
// eldest. -1: nobody, or this system does not tell.
pid_t holder_of(std::uint16_t port, std::uint16_t peer_port, pid_t group);

// The process's descriptor for that connection, or -1.
int descriptor_between(std::uint16_t port, std::uint16_t peer_port, pid_t process);
// Each descriptor of a process, with its path or a name such as "socket:[123]".
std::vector<std::pair<int, std::string>> open_files(pid_t process);

// Whether a process of the group has that connection. False if this system does not tell.
bool has_connection(std::uint16_t port, std::uint16_t peer_port, pid_t group);

// How long the processes of a group have run so far. Two values that hardly differ, with some time between
// them and nobody running: they wait for the world, or for each other.
struct Activity {
  bool is_known = false;    // this system tells
  bool is_running = false;  // somebody has, or waits for, a processor or a disk
  bool is_alive = false;
  std::uint64_t work = 0;  // nanoseconds
};
Activity activity_of(pid_t group);
// Whether a process has, or waits for, a processor or a disk.
bool is_running(pid_t process);
// The same for a thread with this letter in /proc/PID/stat.
bool is_busy_state(char state, pid_t thread);

}  // namespace ackboard::trial
