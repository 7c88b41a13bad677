#include "try/process/processes.hpp"

#include <dirent.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#include <sys/syscall.h>
#endif

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <expected>
#include <filesystem>
#include <fstream>
#include <map>
#include <memory>
#include <sstream>
#include <stdexcept>
#include <string_view>

#include "io/fork_lock.hpp"
#include "try/process/clock/shared_clock.hpp"
#include "try/process/orphans.hpp"
#include "try/process/proc_file.hpp"
#include "try/process/system_calls.hpp"
#include "try/process/tcp_sockets.hpp"
#include "try/process/view/file_tree.hpp"

extern char** environ;

namespace ackboard::trial {
namespace {

// Every process of a trial has it, with the trial's own folder as its value.
constexpr std::string_view kMark = "ACKBOARD_TRIAL=";

bool has_mark(const std::filesystem::path& process, const std::string& mark) {
  std::ifstream file(process / "environ", std::ios::binary);
  const std::string environment(std::istreambuf_iterator<char>(file), {});
  return environment.find(mark) != std::string::npos;
}

// Where the system shows environments, which is Linux. Whoever was born during a look is met by the next.
void kill_marked(const std::string& folder) {
  constexpr int kMostLooks = 50;
  const std::string mark = std::string(kMark) + folder;
  bool is_any = true;
  for (int look = 0; look < kMostLooks && is_any; ++look) {
    is_any = false;
    std::error_code failed;
    for (const auto& entry : std::filesystem::directory_iterator("/proc", failed)) {
      const pid_t process = std::atoi(entry.path().filename().c_str());
      if (process <= 0 || process == getpid() || !has_mark(entry.path(), mark)) continue;
      is_any = ::kill(process, SIGKILL) == 0 || is_any;
    }
    constexpr useconds_t kBetween = 2'000;
    if (is_any) usleep(kBetween);
  }
}

// Of the guard: reads groups that begin (positive) and end (negative) until nobody is left who could write.
[[noreturn]] void guard_until_closed(int pipe, const char* folder) {
  constexpr std::size_t kMostGroups = 4096;
  static std::array<pid_t, kMostGroups> groups{};
  std::size_t count = 0;
  for (pid_t message = 0;;) {
    const ssize_t got = read(pipe, &message, sizeof message);
    if (got < 0 && errno == EINTR) continue;
    if (got != sizeof message) break;
    if (message > 0 && count < kMostGroups) groups.at(count++) = message;
    if (message < 0) {
      auto* const end = std::remove(groups.begin(), groups.begin() + count, -message);
      count = static_cast<std::size_t>(end - groups.begin());
    }
  }
  for (std::size_t i = 0; i < count; ++i) ::kill(-groups.at(i), SIGKILL);
  kill_marked(folder);
  constexpr useconds_t kDeath = 50'000;  // until the dead write no more
  if (count > 0) usleep(kDeath);
  remove_temporary_entries(folder);
  // Each consumer of --start that may still be running has left a script that kills it. A view can have
  // folders that are closed to their owner.
  const char* const script =
      R"(exec </dev/null >/dev/null 2>&1; for each in "$0"/*.cleanup; do /bin/sh "$each"; done; /bin/rm -rf "$0" || { chmod -R u+rwx "$0"; /bin/rm -rf "$0"; })";
  execl("/bin/sh", "sh", "-c", script, folder, static_cast<char*>(nullptr));
  _exit(0);
}

void tell(int pipe, pid_t message) {
  while (write(pipe, &message, sizeof message) < 0 && errno == EINTR) {
  }
}

long most_descriptors() { return std::min(sysconf(_SC_OPEN_MAX), 4096L); }

// A process that outlives Ackboard, and keeps no descriptor but `kept`. `then` is given a pipe that closes
// when Ackboard is gone, and does not return. The pipe's other end goes to `pipe`.
template <class Then>
pid_t start_heir(int& pipe, int kept, Then then) {
  std::array<int, 2> ends{};
  if (::pipe(ends.data()) != 0) throw std::runtime_error("cannot create a pipe");
  const pid_t process = fork_while_others_sleep();
  if (process < 0) throw std::runtime_error("cannot start a process");
  if (process == 0) {
    setsid();
    for (const int signal : {SIGINT, SIGTERM, SIGHUP, SIGQUIT, SIGPIPE}) ::signal(signal, SIG_IGN);
    for (int descriptor = 0; descriptor < most_descriptors(); ++descriptor) {
      if (descriptor != ends[0] && descriptor != kept) close(descriptor);
    }
    then(ends[0]);
  }
  note_own_child(process);
  close(ends[0]);
  pipe = ends[1];
  fcntl(pipe, F_SETFD, FD_CLOEXEC);
  return process;
}

void reap(pid_t process) {
  while (waitpid(process, nullptr, 0) < 0 && errno == EINTR) {
  }
}

// A connection that another guest holds a copy of does not end when it is closed or cut here.
void keep_connections_to_ourselves() {
#ifdef CLOSE_RANGE_CLOEXEC  // one call instead of thousands, which take 5 ms
  if (close_range(STDERR_FILENO + 1, ~0U, CLOSE_RANGE_CLOEXEC) == 0) return;
#endif
  for (int descriptor = STDERR_FILENO + 1; descriptor < most_descriptors(); ++descriptor)
    fcntl(descriptor, F_SETFD, FD_CLOEXEC);
}

}  // namespace

std::expected<void, std::string> check_trial_folders() {
  std::error_code error;
  if (std::filesystem::current_path(error).empty())
    return std::unexpected("the working directory no longer exists");
  if (access(std::filesystem::temp_directory_path(error).c_str(), W_OK | X_OK) == 0) return {};
  return std::unexpected(
      "Ackboard cannot write to the temporary folder. Set TMPDIR to a folder that exists and is writable");
}

void remove_abandoned_trials() {
  for (const std::string& folder : abandoned_trial_folders()) {
    kill_marked(folder);
    remove_temporary_entries(folder);
    remove_tree(folder);
  }
}

// The guard keeps the folder's lock until it has removed the folder.
ProcessGuard::ProcessGuard() : folder_(make_trial_folder()), lock_(lock_trial_folder(folder_)) {
  process_ = start_heir(pipe_, lock_, [this](int pipe) {
    fcntl(lock_, F_SETFD, 0);
    guard_until_closed(pipe, folder_.c_str());
  });
}

bool ProcessGuard::has_started(pid_t process) const {
  return has_mark("/proc/" + std::to_string(process), std::string(kMark) + folder_);
}

ProcessGuard::~ProcessGuard() {
  close(lock_);
  close(pipe_);
  reap(process_);
}

LastWords::LastWords(int socket, const std::string& bytes) {
  process_ = start_heir(pipe_, socket, [&](int pipe) {
    constexpr useconds_t kMoment = 400'000;
    for (char nothing = 0; read(pipe, &nothing, 1) < 0 && errno == EINTR;) {
    }
    usleep(kMoment);
    if (write(socket, bytes.data(), bytes.size()) > 0) usleep(kMoment);  // to hang up at once would undo them
    _exit(0);
  });
}

LastWords::~LastWords() {
  ::kill(process_, SIGKILL);
  reap(process_);
  close(pipe_);
}

void ProcessGuard::forget(pid_t group) const { tell(pipe_, -group); }

void signal_all(pid_t group, int signal) {
  if (group <= 0) return;
  ::kill(-group, signal);
  for (const pid_t process : processes_of(group)) {
    if (const pid_t own = getpgid(process); own > 1 && own != group) ::kill(-own, signal);
  }
}

void kill_group(pid_t group) {
  if (group > 0) ::kill(-group, SIGKILL);
}

namespace {

std::vector<std::string> merged_environment(const Launch& what) {
  const std::map<std::string, std::string> given(what.environment.rbegin(),
                                                 what.environment.rend());  // the last value counts
  std::vector<std::string> merged;
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string_view text = *entry;
    if (!given.contains(std::string(text.substr(0, text.find('='))))) merged.emplace_back(text);
  }
  for (const auto& [name, value] : given) merged.push_back(name + "=" + value);
  return merged;
}

std::vector<char*> pointers_to(std::vector<std::string>& texts) {
  std::vector<char*> pointers;
  pointers.reserve(texts.size() + 1);
  for (std::string& text : texts) pointers.push_back(text.data());
  pointers.push_back(nullptr);
  return pointers;
}

// Between fork and exec only what is safe beside other threads.
[[noreturn]] void become(const Launch& what, char** words, char** environment, int guard, int report,
                         pid_t parent) {
  setsid();
  tell(guard, getpid());
#ifdef __linux__
  prctl(PR_SET_PDEATHSIG, SIGKILL);  // a second rope, should the guard be gone too
#endif
  if (getppid() != parent) _exit(127);
  for (const int signal : {SIGINT, SIGTERM, SIGPIPE, SIGCHLD}) ::signal(signal, SIG_DFL);
  const int nothing = open("/dev/null", O_RDWR);
  dup2(what.input < 0 ? nothing : what.input, STDIN_FILENO);
  dup2(what.output < 0 ? nothing : what.output, STDOUT_FILENO);
  dup2(what.errors >= 0 ? what.errors : what.output < 0 ? nothing : what.output, STDERR_FILENO);
  keep_connections_to_ourselves();
  environ = environment;
  if (what.before_exec) what.before_exec();
  execvp(words[0], words);
  const int fault = errno;
  if (write(report, &fault, sizeof fault) < 0) _exit(126);
  _exit(127);
}

}  // namespace

std::string& variable_of(Launch& what, const std::string& name) {
  const auto given = std::find_if(what.environment.rbegin(), what.environment.rend(),
                                  [&](const auto& each) { return each.first == name; });
  if (given != what.environment.rend()) return given->second;
  const char* const inherited = std::getenv(name.c_str());
  return what.environment.emplace_back(name, inherited == nullptr ? "" : inherited).second;
}

void add_library(Launch& what, const std::string& path) {
  const auto add_to_list = [](std::string& list, const std::string& item) {
    if (list.find(item) == list.npos) list = list.empty() ? item : item + ":" + list;
  };
  add_to_list(variable_of(what, "LD_PRELOAD"), path);
  add_to_list(variable_of(what, "ASAN_OPTIONS"), "verify_asan_link_order=0");
}

void end_before_exec(std::string_view message) {
  for (const std::string_view part : {std::string_view("ackboard: "), message, std::string_view("\n")}) {
    if (write(STDERR_FILENO, part.data(), part.size()) < 0) break;
  }
  _exit(126);
}

Launched launch(const Launch& given, const ProcessGuard& guard) {
  SharedClock* const clock = SharedClock::current();
  const Launch what = clock == nullptr || given.keeps_real_time ? given : clock->with_clock(given);
  std::vector<std::string> command = what.command, environment = merged_environment(what);
  environment.push_back(std::string(kMark) + guard.folder());
  const std::vector<char*> words = pointers_to(command), variables = pointers_to(environment);
  std::array<int, 2> report{};
  if (::pipe(report.data()) != 0) return {-1, errno};
  for (const int end : report) fcntl(end, F_SETFD, FD_CLOEXEC);
  const pid_t parent = getpid(), child = fork_while_others_sleep();
  if (child == 0)
    become(what, const_cast<char**>(words.data()), const_cast<char**>(variables.data()), guard.pipe(),
           report[1], parent);
  note_own_child(child);
  close(report[1]);
  Launched launched{child, child < 0 ? errno : 0};
  int fault = 0;
  // Callers rely on what before_exec has done, so the SIGCHLD of another process must not end this wait.
  ssize_t size = read(report[0], &fault, sizeof fault);
  while (size < 0 && errno == EINTR) size = read(report[0], &fault, sizeof fault);
  if (size == sizeof fault) {
    launched.fault = fault;
    waitpid(child, nullptr, 0);
    guard.forget(child);
  }
  close(report[0]);
  if (clock != nullptr && launched.fault == 0) clock->adopt(child, given.keeps_real_time);
  return launched;
}

std::vector<std::string> program_folders() {
  const char* const path = std::getenv("PATH");
  std::istringstream list(path == nullptr ? "" : path);
  std::vector<std::string> folders;
  for (std::string folder; std::getline(list, folder, ':');) folders.push_back(folder);
  return folders;
}

std::string program_path(const std::string& name) {
  if (name.find('/') != std::string::npos) return name;
  for (const std::string& folder : program_folders()) {
    if (std::string path = folder + "/" + name; access(path.c_str(), X_OK) == 0) return path;
  }
  return "";
}

namespace {

bool is_shim(const std::string& program) {
  if (program.find('/') != std::string::npos)
    return std::filesystem::path(program).parent_path().filename() == "shims";
  for (const std::string& folder : program_folders()) {
    if (access((folder + "/" + program).c_str(), X_OK) == 0)
      return std::filesystem::path(folder).filename() == "shims";
  }
  return false;
}

// Of /proc: texts that end with a zero each.
std::vector<std::string> texts_of(pid_t process, const char* file) {
  std::ifstream list("/proc/" + std::to_string(process) + "/" + file, std::ios::binary);
  std::vector<std::string> texts;
  for (std::string text; std::getline(list, text, '\0');) texts.push_back(text);
  return texts;
}

}  // namespace

std::optional<Launch> behind_shim(const std::vector<std::string>& command, pid_t process) {
  if (!is_shim(command.front())) return std::nullopt;
  Launch found{.command = texts_of(process, "cmdline"), .environment = {}};
  const bool is_same = found.command.size() == command.size() && found.command.front().starts_with('/') &&
                       std::equal(command.begin() + 1, command.end(), found.command.begin() + 1);
  if (!is_same || is_shim(found.command.front())) return std::nullopt;
  for (const std::string& entry : texts_of(process, "environ")) {
    const std::size_t sign = entry.find('=');
    if (sign != std::string::npos && !entry.starts_with(kMark))
      found.environment.emplace_back(entry.substr(0, sign), entry.substr(sign + 1));
  }
  return found;
}

namespace {

struct ProcessLine {
  char state = 0;
  pid_t parent = 0, group = 0;
};

// /proc/PID/stat: "PID (NAME) STATE PARENT GROUP ..."; the name may hold anything.
ProcessLine process_line(const std::string& folder) {
  const std::string line = ProcFile(folder + "/stat").read();
  const std::size_t end = line.rfind(')');
  if (end == std::string::npos || end + 3 >= line.size()) return {};
  char* rest = nullptr;
  const auto parent = static_cast<pid_t>(std::strtol(&line[end + 3], &rest, 10));
  return {line[end + 2], parent, static_cast<pid_t>(std::strtol(rest, nullptr, 10))};
}

std::string socket_between(std::uint16_t port, std::uint16_t peer_port, pid_t group) {
  return find_socket(port, peer_port, group).value_or(TcpSocket()).name;
}

int descriptor_with_name(pid_t process, const std::string& name) {
  for (const auto& [descriptor, target] : open_files(process)) {
    if (target == name) return descriptor;
  }
  return -1;
}

// Each sample of a wait lists processes and threads, for which std::filesystem is too slow.
std::vector<pid_t> ids_in(const std::string& path) {
  std::vector<pid_t> ids;
  const std::unique_ptr<DIR, int (*)(DIR*)> folder(opendir(path.c_str()), closedir);
  while (const dirent* const entry = folder ? readdir(folder.get()) : nullptr) {
    if (const pid_t id = std::atoi(entry->d_name); id != 0) ids.push_back(id);
  }
  return ids;
}

bool is_process([[maybe_unused]] pid_t thread) {
#ifdef __linux__
  return syscall(SYS_tgkill, thread, thread, 0) == 0 || errno == EPERM;
#else
  return true;
#endif
}

bool has_open(pid_t process, const std::string& name) { return descriptor_with_name(process, name) >= 0; }

}  // namespace

// A session gains a process only with a new ID, so most samples need no list of all processes. A fork takes
// its ID before the child is in that list.
std::vector<pid_t> processes_of(pid_t group) {
  constexpr pid_t kForksInProgress = 8;
  thread_local pid_t listed_id = 0;
  thread_local std::map<pid_t, std::vector<pid_t>> sessions;
  const pid_t last_id = std::atoi(ProcFile("/proc/sys/kernel/ns_last_pid").read().c_str());
  if (std::exchange(listed_id, last_id) != last_id || last_id == 0) sessions.clear();
  const auto [session, is_new] = sessions.try_emplace(group);
  std::vector<pid_t>& members = session->second;
  if (is_new) members = ids_in("/proc");
  std::erase_if(members, [group](pid_t each) { return getsid(each) != group; });
  for (pid_t id = std::max(last_id - kForksInProgress, 0) + 1; id <= last_id; ++id) {
    if (std::ranges::count(members, id) == 0 && getsid(id) == group && is_process(id)) members.push_back(id);
  }
  return members;
}

std::string process_name(pid_t process) {
  std::string name;
  std::ifstream("/proc/" + std::to_string(process) + "/comm") >> name;
  return name;
}

pid_t parent_of(pid_t process) { return process_line("/proc/" + std::to_string(process)).parent; }

std::vector<pid_t> main_processes(pid_t group) {
  const auto is_wrapper = [](pid_t process) {
    constexpr std::array kWrappers{"sh",   "dash", "bash", "zsh",  "busybox", "npm", "npx",
                                   "yarn", "pnpm", "uv",   "make", "go",      "time"};
    std::error_code gone;
    const std::string program =
        std::filesystem::read_symlink("/proc/" + std::to_string(process) + "/exe", gone).filename();
    return std::ranges::count(kWrappers, program) + std::ranges::count(kWrappers, process_name(process)) > 0;
  };
  std::vector<pid_t> found, open{group};
  while (!open.empty()) {
    const pid_t process = open.back();
    open.pop_back();
    std::vector<pid_t> children = is_wrapper(process) ? processes_of(group) : std::vector<pid_t>();
    std::erase_if(children, [&](pid_t each) { return parent_of(each) != process; });
    if (children.empty()) found.push_back(process);
    open.insert(open.end(), children.begin(), children.end());
  }
  return found;
}

pid_t holder_of(std::uint16_t port, std::uint16_t peer_port, pid_t group) {
  std::vector<pid_t> holders = processes_of(group);
  if (holders.size() == 1) return holders.front();
  const std::string socket = socket_between(port, peer_port, group);
  std::erase_if(holders, [&](pid_t each) { return !has_open(each, socket); });
  for (const pid_t holder : holders) {
    const pid_t parent = parent_of(holder);
    if (std::find(holders.begin(), holders.end(), parent) == holders.end()) return holder;
  }
  return -1;
}

int descriptor_between(std::uint16_t port, std::uint16_t peer_port, pid_t process) {
  return descriptor_with_name(process, socket_between(port, peer_port, process));
}

std::vector<std::pair<int, std::string>> open_files(pid_t process) {
  std::vector<std::pair<int, std::string>> files;
  std::error_code gone;
  std::filesystem::directory_iterator entry("/proc/" + std::to_string(process) + "/fd", gone);
  for (; entry != end(entry); entry.increment(gone)) {
    std::string target = std::filesystem::read_symlink(*entry, gone);
    if (!gone) files.emplace_back(std::stoi(entry->path().filename()), std::move(target));
  }
  return files;
}

bool has_connection(std::uint16_t port, std::uint16_t peer_port, pid_t group) {
  const std::string socket = socket_between(port, peer_port, group);
  return !socket.empty() &&
         std::ranges::any_of(processes_of(group), [&](pid_t each) { return has_open(each, socket); });
}

bool is_busy_state(char state, pid_t thread) {
  return state == 'R' || (state == 'D' && !is_paused_by_watch(thread));
}

bool is_running(pid_t process) {
  const char state = process_line("/proc/" + std::to_string(process)).state;
  return is_busy_state(state, process);
}

Activity activity_of(pid_t group) {
  Activity activity;
  if (::kill(-group, 0) != 0 && errno == ESRCH) return activity;
  for (const pid_t id : processes_of(group)) {
    const std::string folder = "/proc/" + std::to_string(id);
    const ProcessLine process = process_line(folder);
    if (process.group <= 0 || process.state == 'Z' || process.state == 'X') continue;
    activity.is_alive = true;
    for (const pid_t thread : ids_in(folder + "/task")) {
      const std::string task = folder + "/task/" + std::to_string(thread);
      if (!activity.is_running) {
        const char state = thread == id ? process.state : process_line(task).state;
        activity.is_running = is_busy_state(state, thread);
      }
      const std::string statistics = ProcFile(task + "/schedstat").read();
      activity.is_known = activity.is_known || !statistics.empty();
      activity.work += std::strtoull(statistics.c_str(), nullptr, 10);
    }
  }
  return activity;
}

}  // namespace ackboard::trial
