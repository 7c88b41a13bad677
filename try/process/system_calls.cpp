#include "try/process/system_calls.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <climits>
#include <cstdio>
#include <expected>
#include <filesystem>
#include <fstream>

#if defined(__linux__) && (defined(__x86_64__) || defined(__aarch64__))
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/utsname.h>
#include <sys/wait.h>
#include <sys/xattr.h>

#include <csignal>

#include "io/fork_lock.hpp"
#include "try/process/call_reader.hpp"
#include "try/process/processes.hpp"
#endif

namespace ackboard::trial {

std::string SystemCall::handle() const {
  return "/proc/" + std::to_string(thread) + "/fd/" + std::to_string(descriptor);
}

std::string SystemCall::path() const {
  std::error_code gone;
  return std::filesystem::read_symlink(handle(), gone).string();
}

pid_t SystemCall::process() const {
  std::ifstream status("/proc/" + std::to_string(thread) + "/status");
  pid_t found = thread;
  for (std::string word; status >> word && word != "Tgid:";) {
  }
  status >> found;
  return found;
}

SystemCallWatch::~SystemCallWatch() {
  for (const int end : channel_) close(end);
}

bool SystemCallWatch::resume(const SystemCall& call, int error) {
  return respond(call, 0, error, error == 0);
}

void SystemCallWatch::skip(const SystemCall& call, std::int64_t result) { respond(call, result, 0, false); }

#ifdef SECCOMP_USER_NOTIF_FLAG_CONTINUE

namespace {

// Older headers lack these.
constexpr unsigned kWaitKillable = 1U << 5U;                       // SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV
constexpr auto kSetListenerFlags = SECCOMP_IOW(4, std::uint64_t);  // SECCOMP_IOCTL_NOTIF_SET_FLAGS
constexpr std::uint64_t kWakeOnSameProcessor = 1;

// Nobody listens yet when the launcher sends the listener, so the filter knows that call by these flags.
constexpr int kLauncherFlags = MSG_EOR | MSG_CONFIRM | MSG_DONTROUTE;

thread_local std::set<pid_t> paused_threads;

// From 5.8, a listener can resume a call and learns of the end of its processes.
bool has_recent_kernel() {
  utsname system{};
  if (uname(&system) != 0) return false;
  char* rest = nullptr;
  const long major = std::strtol(system.release, &rest, 10);
  return major > 5 || (major == 5 && std::strtol(rest + 1, nullptr, 10) >= 8);
}

// One descriptor in a message of a Unix socket.
struct DescriptorMessage {
  DescriptorMessage() {
    message.msg_iov = &content;
    message.msg_iovlen = 1;
    message.msg_control = control.data();
    message.msg_controllen = control.size();
  }

  char byte = 0;
  iovec content{&byte, 1};
  alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof(int))> control{};
  msghdr message{};
};

constexpr std::uint16_t kLoad = BPF_LD | BPF_W | BPF_ABS, kIfEqual = BPF_JMP | BPF_JEQ | BPF_K,
                        kIfAnyBit = BPF_JMP | BPF_JSET | BPF_K, kReturn = BPF_RET | BPF_K;
constexpr std::uint32_t kArguments = offsetof(seccomp_data, args), kArgumentSize = sizeof(std::uint64_t);

// It has a fixed size, because it is built between fork and exec. A jump gives the instructions to skip if
// its test is true, and if it is not.
struct CallFilter {
  void add(std::initializer_list<sock_filter> more) {
    for (const sock_filter& each : more) instructions.at(size++) = each;
  }

  void answer(int number, std::uint32_t action = SECCOMP_RET_USER_NOTIF) {
    add({{kLoad, 0, 0, offsetof(seccomp_data, nr)},
         {kIfEqual, 0, 1, static_cast<std::uint32_t>(number)},
         {kReturn, 0, 0, action}});
  }

  // `test` compares the lower half of an argument with `value`, and `outcome` says which result is watched.
  void watch_if(int number, int argument, std::uint16_t test, std::uint32_t value, bool outcome = true) {
    add({{kLoad, 0, 0, offsetof(seccomp_data, nr)},
         {kIfEqual, 0, 3, static_cast<std::uint32_t>(number)},
         {kLoad, 0, 0, kArguments + static_cast<std::uint32_t>(argument) * kArgumentSize},
         {test, static_cast<std::uint8_t>(outcome ? 0 : 1), static_cast<std::uint8_t>(outcome ? 1 : 0),
          value},
         {kReturn, 0, 0, SECCOMP_RET_USER_NOTIF}});
  }

  // Signal 0 only tests for a process. A process ignores SIGURG by default, and Go sends it to its own
  // threads all the time.
  void watch_signal(const SignalCall& call) {
    add({{kLoad, 0, 0, offsetof(seccomp_data, nr)},
         {kIfEqual, 0, 4, static_cast<std::uint32_t>(call.number)},
         {kLoad, 0, 0, kArguments + static_cast<std::uint32_t>(call.signal) * kArgumentSize},
         {kIfEqual, 2, 0, 0},
         {kIfEqual, 1, 0, call.number == SYS_tgkill ? std::uint32_t{SIGURG} : 0U},
         {kReturn, 0, 0, SECCOMP_RET_USER_NOTIF}});
  }

  std::array<sock_filter, 256> instructions{};
  std::uint16_t size = 0;
};

// Nobody listens yet when the launcher calls execve(), so the filter knows that call by its environment.
CallFilter filter_for(WatchedCalls calls) {
  CallFilter filter;
  filter.add({{kLoad, 0, 0, offsetof(seccomp_data, arch)},
              {kIfEqual, 1, 0, kArchitecture},
              {kReturn, 0, 0, SECCOMP_RET_USER_NOTIF}});
  // These would bypass the watch. Programs that use them also run on kernels without them.
  for (const int call : {SYS_io_uring_setup, SYS_openat2}) filter.answer(call, SECCOMP_RET_ERRNO | ENOSYS);
  for (const int call : {SYS_bind, SYS_connect, SYS_sendmmsg}) filter.answer(call);
  filter.watch_if(SYS_sendto, 5, kIfEqual, 0, false);
  filter.watch_if(SYS_sendmsg, 2, kIfEqual, kLauncherFlags, false);
  filter.watch_if(SYS_execve, 2, kIfEqual,
                  static_cast<std::uint32_t>(reinterpret_cast<std::uintptr_t>(environ)), false);
  for (const int sleep : {SYS_nanosleep, SYS_clock_nanosleep}) {
    if (calls.sleeps) filter.answer(sleep);
  }
  for (const int lock : {F_SETLK, F_OFD_SETLK}) {
    if (calls.locks) filter.watch_if(SYS_fcntl, 1, kIfEqual, static_cast<std::uint32_t>(lock));
  }
  for (const SignalCall& call : signal_calls()) {
    if (calls.files) filter.watch_signal(call);
  }
  for (const FileCall& call : file_calls()) {
    if (!(call.number == SYS_flock ? calls.file_locks : calls.files)) continue;
    if (call.open_flags < 0) filter.answer(call.number);
    if (call.open_flags >= 0)
      filter.watch_if(call.number, call.open_flags, kIfAnyBit, O_WRONLY | O_RDWR | O_CREAT | O_TRUNC);
  }
  filter.add({{kReturn, 0, 0, SECCOMP_RET_ALLOW}});
  return filter;
}

// Runs between fork and exec. Returns the listener, or -1.
// From Linux 5.19, a signal no longer interrupts a call that Ackboard has received.
int install_filter(WatchedCalls calls) {
  CallFilter filter = filter_for(calls);
  const sock_fprog program{filter.size, filter.instructions.data()};
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0) return -1;
  constexpr unsigned kFlags = SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_SPEC_ALLOW;
  const long listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, kFlags | kWaitKillable, &program);
  return static_cast<int>(listener >= 0 ? listener
                                        : syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, kFlags, &program));
}

bool allows_listener() {
  const pid_t child = fork_while_others_sleep();
  if (child == 0) _exit(install_filter({}) >= 0 ? 0 : 1);
  int status = -1;
  if (child > 0) TEMP_FAILURE_RETRY(waitpid(child, &status, 0));
  return status == 0;
}

bool send_listener(int channel, int listener) {
  DescriptorMessage sent;
  cmsghdr* const header = CMSG_FIRSTHDR(&sent.message);
  header->cmsg_level = SOL_SOCKET;
  header->cmsg_type = SCM_RIGHTS;
  header->cmsg_len = CMSG_LEN(sizeof listener);
  std::memcpy(CMSG_DATA(header), &listener, sizeof listener);
  return sendmsg(channel, &sent.message, kLauncherFlags) == 1;
}

}  // namespace

bool gains_privileges(const std::string& program, pid_t process) {
  const std::string folder = "/proc/" + std::to_string(process);
  const std::string path = program.starts_with('/') ? program : folder + "/cwd/" + program;
  struct stat file {
  }, caller{};
  if (stat(path.c_str(), &file) != 0 || !S_ISREG(file.st_mode) || stat(folder.c_str(), &caller) != 0)
    return false;
  if ((file.st_mode & S_ISUID) != 0 && file.st_uid != caller.st_uid) return true;
  const bool changes_group = (file.st_mode & S_ISGID) != 0 && file.st_gid != caller.st_gid;
  return caller.st_uid != 0 &&
         (changes_group || getxattr(path.c_str(), "security.capability", nullptr, 0) > 0);
}

std::expected<void, std::string> check_call_watch() {
  static const auto result = []() -> std::expected<void, std::string> {
    if (!has_recent_kernel()) return std::unexpected("it needs Linux 5.8 or later to watch system calls");
    if (allows_listener()) return {};
    return std::unexpected(
        "this system refuses a seccomp listener, as WSL 2 does in the network modes mirrored and Consomme");
  }();
  return result;
}

bool is_paused_by_watch(pid_t thread) { return paused_threads.contains(thread); }

std::function<void()> SystemCallWatch::prepare(WatchedCalls calls) {
  if (!check_call_watch()) return {};
  if (socketpair(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0, channel_.data()) != 0)
    throw std::system_error(errno, std::generic_category(), "cannot create a socket");
  return [channel = channel_[1], calls] {
    const int listener = install_filter(calls);
    if (listener < 0 || !send_listener(channel, listener)) end_before_exec("cannot watch the system calls");
  };
}

bool SystemCallWatch::start() {
  DescriptorMessage received;
  if (recvmsg(channel_[0], &received.message, MSG_DONTWAIT | MSG_CMSG_CLOEXEC) != 1) return false;
  const cmsghdr* const header = CMSG_FIRSTHDR(&received.message);
  if (header == nullptr) return false;
  int listener = -1;
  std::memcpy(&listener, CMSG_DATA(header), sizeof listener);
  listener_.assign(listener);
  ioctl(listener, kSetListenerFlags, kWakeOnSameProcessor);  // from Linux 6.6; it shortens each pause
  return true;
}

Task<std::optional<SystemCall>> SystemCallWatch::next() {
  for (;;) {
    pollfd state{listener_.native_handle(), POLLIN, 0};
    poll(&state, 1, 0);
    if ((state.revents & POLLIN) != 0) {
      seccomp_notif notice{};
      if (ioctl(state.fd, SECCOMP_IOCTL_NOTIF_RECV, &notice) != 0) continue;
      paused_threads.insert(static_cast<pid_t>(notice.pid));
      co_return call_of(notice);
    } else if ((state.revents & POLLHUP) != 0) {
      co_return std::nullopt;
    } else {
      // An error throws and ends the trial, because without a listener each watched call fails with ENOSYS.
      co_await listener_.async_wait(asio::posix::stream_descriptor::wait_read, kAwait);
    }
  }
}

bool SystemCallWatch::respond(const SystemCall& call, std::int64_t result, int error, bool executes) {
  paused_threads.erase(call.thread);
  seccomp_notif_resp response{call.id, result, -error,
                              executes ? std::uint32_t{SECCOMP_USER_NOTIF_FLAG_CONTINUE} : 0U};
  return ioctl(listener_.native_handle(), SECCOMP_IOCTL_NOTIF_SEND, &response) == 0;
}

// The flags of an open file are shared by all of its descriptors, and only O_CLOEXEC is not.
bool SystemCallWatch::replace_socket(const SystemCall& call, int socket) {
  std::ifstream info("/proc/" + std::to_string(call.thread) + "/fdinfo/" + std::to_string(call.descriptor));
  unsigned flags = 0;
  for (std::string word; info >> word && word != "flags:";) {
  }
  info >> std::oct >> flags;
  fcntl(socket, F_SETFL, flags & O_NONBLOCK);
  seccomp_notif_addfd request{call.id, SECCOMP_ADDFD_FLAG_SETFD, static_cast<std::uint32_t>(socket),
                              static_cast<std::uint32_t>(call.descriptor), flags & O_CLOEXEC};
  if (TEMP_FAILURE_RETRY(ioctl(listener_.native_handle(), SECCOMP_IOCTL_NOTIF_ADDFD, &request)) < 0)
    return false;
  skip(call, 0);
  return true;
}

#else

bool gains_privileges(const std::string& /*program*/, pid_t /*process*/) { return false; }
std::function<void()> SystemCallWatch::prepare(WatchedCalls /*calls*/) { return {}; }
bool SystemCallWatch::start() { return false; }
Task<std::optional<SystemCall>> SystemCallWatch::next() { co_return std::nullopt; }
bool SystemCallWatch::respond(const SystemCall& /*call*/, std::int64_t /*result*/, int /*error*/,
                              bool /*executes*/) {
  return false;
}
bool SystemCallWatch::replace_socket(const SystemCall& /*call*/, int /*socket*/) { return false; }
bool is_paused_by_watch(pid_t /*thread*/) { return false; }
std::expected<void, std::string> check_call_watch() {
  return std::unexpected("it can watch system calls only on Linux, on x86-64 or ARM64");
}

#endif

}  // namespace ackboard::trial
