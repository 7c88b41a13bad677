// Sources: the manual pages of these calls, and seccomp_unotify(2).
#if defined(__linux__) && (defined(__x86_64__) || defined(__aarch64__))
#include "try/process/call_reader.hpp"

#include <fcntl.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <climits>
#include <cstdio>
#include <filesystem>
#include <fstream>

namespace ackboard::trial {
namespace {

constexpr int kFchmodat2 = 452, kSetxattrat = 463, kRemovexattrat = 466;  // older headers lack them
constexpr auto kAttributes = FileCall::Change::attributes;

constexpr std::array kFileCalls{
#ifdef __x86_64__
    FileCall{SYS_open, FileCall::Change::write, -1, 0, true, 1},
    FileCall{SYS_creat, FileCall::Change::rewrite, -1, 0, true},
    FileCall{SYS_mkdir, FileCall::Change::create, -1, 0},
    FileCall{SYS_mknod, FileCall::Change::create, -1, 0},
    FileCall{SYS_unlink, FileCall::Change::remove, -1, 0},
    FileCall{SYS_rmdir, FileCall::Change::remove, -1, 0},
    FileCall{SYS_rename, FileCall::Change::rename, -1, 1, false, -1, -1, -1, 0},
    FileCall{SYS_link, FileCall::Change::link, -1, 1, false, -1, -1, -1, 0},
    FileCall{SYS_symlink, FileCall::Change::link, -1, 1},
    FileCall{SYS_chmod, kAttributes, -1, 0, true},
    FileCall{SYS_chown, kAttributes, -1, 0, true},
    FileCall{SYS_lchown, kAttributes, -1, 0},
    FileCall{SYS_utime, kAttributes, -1, 0, true},
    FileCall{SYS_utimes, kAttributes, -1, 0, true},
    FileCall{SYS_futimesat, kAttributes, 0, 1, true},
#endif
    FileCall{SYS_openat, FileCall::Change::write, 0, 1, true, 2},
    FileCall{SYS_mkdirat, FileCall::Change::create, 0, 1},
    FileCall{SYS_mknodat, FileCall::Change::create, 0, 1},
    FileCall{SYS_unlinkat, FileCall::Change::remove, 0, 1},
    FileCall{SYS_renameat, FileCall::Change::rename, 2, 3, false, -1, -1, 0, 1},
    FileCall{SYS_renameat2, FileCall::Change::rename, 2, 3, false, -1, -1, 0, 1},
    FileCall{SYS_linkat, FileCall::Change::link, 2, 3, false, -1, 4, 0, 1},
    FileCall{SYS_symlinkat, FileCall::Change::link, 1, 2},
    FileCall{SYS_truncate, FileCall::Change::resize, -1, 0, true},
    FileCall{SYS_fchmod, kAttributes, 0, -1},
    FileCall{SYS_fchmodat, kAttributes, 0, 1, true},
    FileCall{kFchmodat2, kAttributes, 0, 1, true, -1, 3},
    FileCall{SYS_fchown, kAttributes, 0, -1},
    FileCall{SYS_fchownat, kAttributes, 0, 1, true, -1, 4},
    FileCall{SYS_utimensat, kAttributes, 0, 1, true, -1, 3},
    FileCall{SYS_setxattr, kAttributes, -1, 0, true},
    FileCall{SYS_lsetxattr, kAttributes, -1, 0},
    FileCall{SYS_fsetxattr, kAttributes, 0, -1},
    FileCall{SYS_removexattr, kAttributes, -1, 0, true},
    FileCall{SYS_lremovexattr, kAttributes, -1, 0},
    FileCall{SYS_fremovexattr, kAttributes, 0, -1},
    FileCall{kSetxattrat, kAttributes, 0, 1, true, -1, 2},
    FileCall{kRemovexattrat, kAttributes, 0, 1, true, -1, 2},
    FileCall{SYS_flock, FileCall::Change::none, 0, -1}};

constexpr std::array kSignalCalls{SignalCall{SYS_kill, 1},
                                  SignalCall{SYS_tkill, 1},
                                  SignalCall{SYS_tgkill, 2},
                                  SignalCall{SYS_rt_sigqueueinfo, 1},
                                  SignalCall{SYS_rt_tgsigqueueinfo, 2},
                                  SignalCall{SYS_pidfd_send_signal, 1}};

// The descriptor is a pidfd, or the process's folder in /proc. Returns 0 if the call will fail.
pid_t process_of_descriptor(const SystemCall& call) {
  constexpr std::string_view kFolder = "/proc/";
  if (const std::string path = call.path(); path.starts_with(kFolder))
    return static_cast<pid_t>(std::strtol(&path[kFolder.size()], nullptr, 10));
  std::ifstream info("/proc/" + std::to_string(call.thread) + "/fdinfo/" + std::to_string(call.descriptor));
  pid_t process = 0;
  for (std::string word; info >> word && word != "Pid:";) {
  }
  info >> process;
  return std::max(process, 0);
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
  call.follows_link = !call.is_exclusive && (flags & O_NOFOLLOW) == 0;
  call.only_writes = (flags & O_ACCMODE) == O_WRONLY;
}

void read_file_call(SystemCall& call, const FileCall& form, const seccomp_data& data) {
  using Change = SystemCall::Change;
  using Kind = SystemCall::Kind;
  const auto path_at = [&](int folder, int path) {
    const std::string given = path < 0 ? "" : path_in_memory(call.thread, data.args[path]);
    // With an empty path, some calls mean the descriptor itself.
    if (path >= 0 && given.empty() && (folder < 0 || is_memory_hidden(call.thread))) return std::string();
    return absolute_path(call.thread, folder < 0 ? AT_FDCWD : static_cast<int>(data.args[folder]), given);
  };
  call.file = path_at(form.folder, form.path);
  if (!call.file.starts_with('/')) {
    if (is_memory_hidden(call.thread)) call.kind = Kind::hidden;
    return;
  }
  if (form.source >= 0) call.source = path_at(form.source_folder, form.source);
  call.kind = Kind::change_file;
  const std::uint64_t link_flags = form.link_flags < 0 ? 0 : data.args[form.link_flags];
  call.follows_link = form.follows_link && (link_flags & AT_SYMLINK_NOFOLLOW) == 0;
  call.follows_source = (link_flags & AT_SYMLINK_FOLLOW) != 0;
  call.change = form.change;
  call.creates =
      form.change != Change::remove && form.change != Change::resize && form.change != Change::attributes;
  call.is_exclusive = form.change == Change::create || form.change == Change::link ||
                      (form.number == SYS_renameat2 && (data.args[4] & RENAME_NOREPLACE) != 0);
  if (form.open_flags >= 0) read_open_flags(call, data.args[form.open_flags]);
}

void read_protocol(SystemCall& call) {
  std::array<char, 32> name{};
  getxattr(call.handle().c_str(), "system.sockprotoname", name.data(), name.size() - 1);
  call.is_datagram = std::string_view(name.data()).starts_with("UDP");
  call.has_ipv6_socket = std::string_view(name.data()).ends_with("v6");
}

// `kind` is that of the call with an internet address.
void read_socket_address(SystemCall& call, SystemCall::Kind kind, std::uint64_t pointer,
                         std::uint64_t length) {
  using Kind = SystemCall::Kind;
  struct {
    sockaddr_un address;
    char end;
  } read{};
  const sockaddr_un& address = read.address;
  const std::size_t size = std::min<std::size_t>(static_cast<socklen_t>(length), sizeof address);
  if (pointer == 0 || size == 0) return;
  if (!read_memory(call.thread, pointer, &read, size)) {
    if (is_memory_hidden(call.thread)) call.kind = Kind::hidden;
    return;
  }
  if (address.sun_family == AF_INET || address.sun_family == AF_INET6) {
    tcp::endpoint server;
    std::memcpy(server.data(), &address, server.capacity());
    if (std::exchange(call.kind, kind) == kind) return call.further_servers.push_back(server);
    call.server = server;
    read_protocol(call);
  } else if (address.sun_family == AF_UNIX && size > sizeof address.sun_family) {
    call.kind = Kind::unix_socket;
    call.file = address.sun_path[0] == '\0' ? "@" + std::string(&address.sun_path[1])
                                            : absolute_path(call.thread, AT_FDCWD, address.sun_path);
    call.binds = call.creates = kind == Kind::bind;
    if (call.binds) call.change = SystemCall::Change::create;
  }
}

// The headers of sendmmsg() begin like that of sendmsg().
void read_messages(SystemCall& call, const seccomp_data& data) {
  const bool is_one = data.nr == SYS_sendmsg;
  const std::uint64_t count =
      is_one ? 1 : std::min<std::uint64_t>(static_cast<unsigned>(data.args[2]), IOV_MAX);
  msghdr header{};
  for (std::uint64_t each = 0; each < count; ++each) {
    if (read_memory(call.thread, data.args[1] + each * sizeof(mmsghdr), &header, sizeof header)) {
      read_socket_address(call, SystemCall::Kind::send, reinterpret_cast<std::uintptr_t>(header.msg_name),
                          header.msg_namelen);
    } else if (is_memory_hidden(call.thread)) {
      call.kind = SystemCall::Kind::hidden;
    }
  }
  call.sent = is_one ? 0 : static_cast<std::int64_t>(count);
  if (!is_one || !call.uses_socket()) return;
  std::vector<iovec> parts(std::min<std::size_t>(header.msg_iovlen, IOV_MAX));
  read_memory(call.thread, reinterpret_cast<std::uintptr_t>(header.msg_iov), parts.data(),
              parts.size() * sizeof(iovec));
  for (const iovec& part : parts)
    *call.sent += static_cast<std::int64_t>(std::min<std::size_t>(part.iov_len, INT_MAX));
}

}  // namespace

std::span<const FileCall> file_calls() { return kFileCalls; }

std::span<const SignalCall> signal_calls() { return kSignalCalls; }

SystemCall call_of(const seccomp_notif& notice) {
  using Kind = SystemCall::Kind;
  const auto& arguments = notice.data.args;
  SystemCall call{notice.id, Kind::other, static_cast<pid_t>(notice.pid), static_cast<int>(arguments[0])};
  const auto* const file_call = std::ranges::find(kFileCalls, notice.data.nr, &FileCall::number);
  if (notice.data.arch != kArchitecture) {
    call.kind = Kind::hidden;
  } else if (file_call != kFileCalls.end()) {
    read_file_call(call, *file_call, notice.data);
  } else if (notice.data.nr == SYS_connect || notice.data.nr == SYS_bind) {
    read_socket_address(call, notice.data.nr == SYS_bind ? Kind::bind : Kind::connect, arguments[1],
                        arguments[2]);
  } else if (notice.data.nr == SYS_sendto) {
    read_socket_address(call, Kind::send, arguments[4], arguments[5]);
    call.sent = static_cast<std::int64_t>(arguments[2]);
  } else if (notice.data.nr == SYS_sendmsg || notice.data.nr == SYS_sendmmsg) {
    read_messages(call, notice.data);
  } else if (std::ranges::contains(kSignalCalls, notice.data.nr, &SignalCall::number)) {
    call.kind = Kind::signal;
    call.receiver = notice.data.nr == SYS_pidfd_send_signal ? process_of_descriptor(call)
                                                            : static_cast<pid_t>(arguments[0]);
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

}  // namespace ackboard::trial
#endif
