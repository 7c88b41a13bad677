#include "try/process/system_calls.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <climits>
#include <cstdio>
#include <filesystem>
#include <fstream>

#if defined(__linux__) && (defined(__x86_64__) || defined(__aarch64__))
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <sys/utsname.h>
#include <sys/xattr.h>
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

#ifdef SECCOMP_USER_NOTIF_FLAG_CONTINUE

namespace {

#ifdef __x86_64__
constexpr std::uint32_t kArchitecture = AUDIT_ARCH_X86_64;
#else
constexpr std::uint32_t kArchitecture = AUDIT_ARCH_AARCH64;
#endif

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

// A call that changes a file, with the positions of its arguments, or -1.
struct FileCall {
  using Change = SystemCall::Change;
  int number;
  Change change;
  int folder, path, flags = -1;
  int source_folder = -1, source = -1;
};
constexpr std::array kFileCalls{
#ifdef __x86_64__
    FileCall{SYS_open, FileCall::Change::write, -1, 0, 1},
    FileCall{SYS_creat, FileCall::Change::rewrite, -1, 0},
    FileCall{SYS_mkdir, FileCall::Change::create, -1, 0},
    FileCall{SYS_unlink, FileCall::Change::remove, -1, 0},
    FileCall{SYS_rmdir, FileCall::Change::remove, -1, 0},
    FileCall{SYS_rename, FileCall::Change::rename, -1, 1, -1, -1, 0},
    FileCall{SYS_link, FileCall::Change::link, -1, 1, -1, -1, 0},
    FileCall{SYS_symlink, FileCall::Change::link, -1, 1},
#endif
    FileCall{SYS_openat, FileCall::Change::write, 0, 1, 2},
    FileCall{SYS_mkdirat, FileCall::Change::create, 0, 1},
    FileCall{SYS_unlinkat, FileCall::Change::remove, 0, 1},
    FileCall{SYS_renameat, FileCall::Change::rename, 2, 3, -1, 0, 1},
    FileCall{SYS_renameat2, FileCall::Change::rename, 2, 3, -1, 0, 1},
    FileCall{SYS_linkat, FileCall::Change::link, 2, 3, -1, 0, 1},
    FileCall{SYS_symlinkat, FileCall::Change::link, 1, 2},
    FileCall{SYS_truncate, FileCall::Change::resize, -1, 0},
    FileCall{SYS_ftruncate, FileCall::Change::resize, 0, -1},
    FileCall{SYS_flock, FileCall::Change::none, 0, -1}};

constexpr std::uint16_t kLoad = BPF_LD | BPF_W | BPF_ABS, kIfEqual = BPF_JMP | BPF_JEQ | BPF_K,
                        kIfAnyBit = BPF_JMP | BPF_JSET | BPF_K, kReturn = BPF_RET | BPF_K;
constexpr std::uint32_t kArguments = offsetof(seccomp_data, args), kArgumentSize = sizeof(std::uint64_t);

// It has a fixed size, because it is built between fork and exec.
struct CallFilter {
  void add(std::initializer_list<sock_filter> more) {
    for (const sock_filter& each : more) instructions.at(size++) = each;
  }

  void watch(int number, int flags_argument) {
    const bool has_flags = flags_argument >= 0;
    add({{kLoad, 0, 0, offsetof(seccomp_data, nr)},
         {kIfEqual, 0, static_cast<std::uint8_t>(has_flags ? 3 : 1), static_cast<std::uint32_t>(number)}});
    if (has_flags)
      add({{kLoad, 0, 0, kArguments + static_cast<std::uint32_t>(flags_argument) * kArgumentSize},
           {kIfAnyBit, 0, 1, O_WRONLY | O_RDWR | O_CREAT | O_TRUNC}});
    add({{kReturn, 0, 0, SECCOMP_RET_USER_NOTIF}});
  }

  std::array<sock_filter, 96> instructions{};
  std::uint16_t size = 0;
};

// Runs between fork and exec.
// Nobody listens yet when the launcher calls execve(), so the filter knows that call by its environment.
void install_filter(int channel, WatchedCalls calls) {
  const auto own_environment = static_cast<std::uint32_t>(reinterpret_cast<std::uintptr_t>(environ));
  // A jump gives the instructions to skip if the values are equal, and if they are not.
  CallFilter filter;
  filter.add({{kLoad, 0, 0, offsetof(seccomp_data, arch)},
              {kIfEqual, 1, 0, kArchitecture},
              {kReturn, 0, 0, SECCOMP_RET_ALLOW}});
  if (calls.claims) filter.watch(SYS_bind, -1);
  if (calls.connections) filter.watch(SYS_connect, -1);
  for (const int sleep : {SYS_nanosleep, SYS_clock_nanosleep}) {
    if (calls.sleeps) filter.watch(sleep, -1);
  }
  for (const FileCall& call : kFileCalls) {
    if (call.number == SYS_flock ? calls.claims : calls.files) filter.watch(call.number, call.flags);
  }
  filter.add({{kLoad, 0, 0, offsetof(seccomp_data, nr)},
              {kIfEqual, 0, 2, calls.programs ? std::uint32_t{SYS_execve} : ~0U},
              {kLoad, 0, 0, kArguments + 2 * kArgumentSize},
              {kIfEqual, 4, 5, own_environment},
              {kIfEqual, 0, 3, calls.locks ? std::uint32_t{SYS_fcntl} : ~0U},
              {kLoad, 0, 0, kArguments + kArgumentSize},
              {kIfEqual, 2, 0, F_SETLK},
              {kIfEqual, 1, 0, F_OFD_SETLK},
              {kReturn, 0, 0, SECCOMP_RET_ALLOW},
              {kReturn, 0, 0, SECCOMP_RET_USER_NOTIF}});
  const sock_fprog program{filter.size, filter.instructions.data()};
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0) return;
  const auto listener =
      static_cast<int>(syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER,
                               SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_SPEC_ALLOW, &program));
  if (listener < 0) return;
  DescriptorMessage sent;
  cmsghdr* const header = CMSG_FIRSTHDR(&sent.message);
  header->cmsg_level = SOL_SOCKET;
  header->cmsg_type = SCM_RIGHTS;
  header->cmsg_len = CMSG_LEN(sizeof listener);
  std::memcpy(CMSG_DATA(header), &listener, sizeof listener);
  sendmsg(channel, &sent.message, 0);
}

bool read_memory(pid_t thread, std::uint64_t address, void* into, std::size_t size) {
  const int memory = open(("/proc/" + std::to_string(thread) + "/mem").c_str(), O_RDONLY | O_CLOEXEC);
  const bool is_read = pread(memory, into, size, static_cast<off_t>(address)) == static_cast<ssize_t>(size);
  close(memory);
  return is_read;
}

// A thread that has been killed meanwhile hides nothing.
bool is_memory_hidden(pid_t thread) {
  const int memory = open(("/proc/" + std::to_string(thread) + "/mem").c_str(), O_RDONLY | O_CLOEXEC);
  if (memory >= 0) close(memory);
  return memory < 0 && (errno == EACCES || errno == EPERM);
}

std::string path_in_memory(pid_t thread, std::uint64_t address) {
  std::string path(PATH_MAX, '\0');
  read_memory(thread, address, path.data(), path.size() - 1);  // the memory may end sooner
  return path.substr(0, path.find('\0'));
}

std::string absolute_path(pid_t thread, int folder, const std::string& path) {
  if (path.starts_with('/')) return path;
  std::error_code gone;
  const std::string start = std::filesystem::read_symlink(
      "/proc/" + std::to_string(thread) + (folder == AT_FDCWD ? "/cwd" : "/fd/" + std::to_string(folder)),
      gone);
  return path.empty() || gone ? start : start + "/" + path;
}

void read_open_flags(SystemCall& call, std::uint64_t flags) {
  using Change = SystemCall::Change;
  call.creates = (flags & O_CREAT) != 0;
  call.is_exclusive = call.creates && (flags & O_EXCL) != 0;
  call.change = (flags & O_TRUNC) != 0    ? Change::rewrite
                : (flags & O_APPEND) != 0 ? Change::append
                                          : Change::write;
  if ((flags & (O_ACCMODE | O_TRUNC)) == O_RDONLY) call.change = Change::create;
  call.only_writes = (flags & O_ACCMODE) == O_WRONLY;
}

void read_file_call(SystemCall& call, const FileCall& form, const seccomp_data& data) {
  using Change = SystemCall::Change;
  using Kind = SystemCall::Kind;
  const auto path_at = [&](int folder, int path) {
    const std::string given = path < 0 ? "" : path_in_memory(call.thread, data.args[path]);
    if (path >= 0 && given.empty()) return std::string();
    return absolute_path(call.thread, folder < 0 ? AT_FDCWD : static_cast<int>(data.args[folder]), given);
  };
  call.file = path_at(form.folder, form.path);
  if (!call.file.starts_with('/')) {
    if (is_memory_hidden(call.thread)) call.kind = Kind::hidden;
    return;
  }
  if (form.source >= 0) call.source = path_at(form.source_folder, form.source);
  call.kind = form.number == SYS_ftruncate ? Kind::resize_open_file : Kind::change_file;
  call.change = form.change;
  call.creates = form.change != Change::remove && form.change != Change::resize;
  call.is_exclusive = form.change == Change::create || form.change == Change::link ||
                      (form.number == SYS_renameat2 && (data.args[4] & RENAME_NOREPLACE) != 0);
  if (form.flags >= 0) read_open_flags(call, data.args[form.flags]);
}

void read_socket_call(SystemCall& call, const seccomp_data& data) {
  using Kind = SystemCall::Kind;
  sockaddr_un address{};
  const std::size_t size = std::min<std::size_t>(static_cast<socklen_t>(data.args[2]), sizeof address - 1);
  if (!read_memory(call.thread, data.args[1], &address, size)) {
    if (is_memory_hidden(call.thread)) call.kind = Kind::hidden;
    return;
  }
  if (address.sun_family == AF_INET || address.sun_family == AF_INET6) {
    call.kind = data.nr == SYS_bind ? Kind::bind : Kind::connect;
    std::memcpy(call.server.data(), &address, call.server.capacity());
  } else if (address.sun_family == AF_UNIX && size > sizeof address.sun_family) {
    call.kind = Kind::unix_socket;
    call.file = address.sun_path[0] == '\0' ? "@" + std::string(&address.sun_path[1])
                                            : absolute_path(call.thread, AT_FDCWD, address.sun_path);
  }
}

SystemCall call_of(const seccomp_notif& notice) {
  using Kind = SystemCall::Kind;
  const auto& arguments = notice.data.args;
  SystemCall call{notice.id, Kind::other, static_cast<pid_t>(notice.pid), static_cast<int>(arguments[0])};
  const auto* const file_call = std::ranges::find(kFileCalls, notice.data.nr, &FileCall::number);
  if (file_call != kFileCalls.end()) {
    read_file_call(call, *file_call, notice.data);
  } else if (notice.data.nr == SYS_connect || notice.data.nr == SYS_bind) {
    read_socket_call(call, notice.data);
  } else if (notice.data.nr == SYS_execve) {
    call.kind = Kind::exec;
    call.program = path_in_memory(call.thread, arguments[0]);
  } else if (notice.data.nr == SYS_nanosleep || notice.data.nr == SYS_clock_nanosleep) {
    const bool has_clock = notice.data.nr == SYS_clock_nanosleep;
    call.kind = Kind::sleep;
    timespec time{};
    if ((!has_clock || (arguments[1] & TIMER_ABSTIME) == 0) &&
        read_memory(call.thread, arguments[has_clock ? 2 : 0], &time, sizeof time))
      call.duration =
          std::chrono::seconds(std::clamp<std::time_t>(time.tv_sec, 0, INT_MAX)) + Elapsed(time.tv_nsec);
  } else if (struct flock lock{}; read_memory(call.thread, arguments[2], &lock, sizeof lock)) {
    call.kind = lock.l_type == F_WRLCK   ? Kind::write_lock
                : lock.l_type == F_RDLCK ? Kind::read_lock
                                         : Kind::unlock;
    call.start = lock.l_start;
  }
  return call;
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

std::function<void()> SystemCallWatch::prepare(WatchedCalls calls) {
  if (!has_recent_kernel() || socketpair(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0, channel_.data()) != 0)
    return {};
  return [channel = channel_[1], calls] { install_filter(channel, calls); };
}

bool SystemCallWatch::start() {
  DescriptorMessage received;
  if (recvmsg(channel_[0], &received.message, MSG_DONTWAIT | MSG_CMSG_CLOEXEC) != 1) return false;
  const cmsghdr* const header = CMSG_FIRSTHDR(&received.message);
  if (header == nullptr) return false;
  int listener = -1;
  std::memcpy(&listener, CMSG_DATA(header), sizeof listener);
  listener_.assign(listener);
  return true;
}

Task<std::optional<SystemCall>> SystemCallWatch::next() {
  for (;;) {
    pollfd state{listener_.native_handle(), POLLIN, 0};
    poll(&state, 1, 0);
    if ((state.revents & POLLIN) != 0) {
      seccomp_notif notice{};
      if (ioctl(state.fd, SECCOMP_IOCTL_NOTIF_RECV, &notice) == 0) co_return call_of(notice);
    } else if ((state.revents & POLLHUP) != 0) {
      co_return std::nullopt;
    } else {
      // An error throws and ends the trial, because without a listener each watched call fails with ENOSYS.
      co_await listener_.async_wait(asio::posix::stream_descriptor::wait_read, kAwait);
    }
  }
}

bool SystemCallWatch::resume(const SystemCall& call, int error) {
  seccomp_notif_resp response{call.id, 0, -error,
                              error == 0 ? std::uint32_t{SECCOMP_USER_NOTIF_FLAG_CONTINUE} : 0U};
  return ioctl(listener_.native_handle(), SECCOMP_IOCTL_NOTIF_SEND, &response) == 0;
}

#else

bool gains_privileges(const std::string& /*program*/, pid_t /*process*/) { return false; }
std::function<void()> SystemCallWatch::prepare(WatchedCalls /*calls*/) { return {}; }
bool SystemCallWatch::start() { return false; }
Task<std::optional<SystemCall>> SystemCallWatch::next() { co_return std::nullopt; }
bool SystemCallWatch::resume(const SystemCall& /*call*/, int /*error*/) { return false; }

#endif

}  // namespace ackboard::trial
