// Sources: the manual pages user_namespaces(7), network_namespaces(7) and netdevice(7).
#include "try/process/private_network.hpp"

#include <unistd.h>

#include <cerrno>

#ifdef __linux__
#include <fcntl.h>
#include <net/if.h>
#include <netinet/in.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <sys/wait.h>

#include <algorithm>
#include <climits>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <fstream>

#include "io/fork_lock.hpp"
#include "try/process/orphans.hpp"
#include "try/process/view/view.hpp"

namespace ackboard::trial {
namespace {

// A request for a socket has a family. Any other request is for a mount.
struct KeeperRequest {
  int family = 0, type = 0;
  std::array<char, PATH_MAX> path{}, replacement{};
};

// An errno, and with it perhaps a descriptor.
struct KeeperReply {
  KeeperReply() {
    message.msg_iov = &part;
    message.msg_iovlen = 1;
    message.msg_control = control.data();
    message.msg_controllen = control.size();
  }

  int error = 0;
  iovec part{&error, sizeof error};
  alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof(int))> control{};
  msghdr message{};
};

void send_keeper_reply(int channel, int error, int descriptor = -1) {
  KeeperReply reply;
  reply.error = error;
  cmsghdr* const header = CMSG_FIRSTHDR(&reply.message);
  header->cmsg_level = SOL_SOCKET;
  header->cmsg_type = SCM_RIGHTS;
  header->cmsg_len = CMSG_LEN(sizeof descriptor);
  std::memcpy(CMSG_DATA(header), &descriptor, sizeof descriptor);
  if (descriptor < 0) reply.message.msg_controllen = 0;
  sendmsg(channel, &reply.message, MSG_NOSIGNAL);
}

// Returns the descriptor or -1, and sets errno.
int receive_keeper_reply(int channel) {
  KeeperReply reply;
  ssize_t size = -1;
  while ((size = recvmsg(channel, &reply.message, MSG_CMSG_CLOEXEC)) < 0 && errno == EINTR) {
  }
  int descriptor = -1;
  if (cmsghdr* const header = size > 0 ? CMSG_FIRSTHDR(&reply.message) : nullptr)
    std::memcpy(&descriptor, CMSG_DATA(header), sizeof descriptor);
  errno = size > 0 ? reply.error : EPIPE;
  return descriptor;
}

int ask_keeper(int channel, const KeeperRequest& request) {
  return send(channel, &request, sizeof request, MSG_NOSIGNAL) < 0 ? -1 : receive_keeper_reply(channel);
}

bool shares_user_namespace() { return View::current() != nullptr && View::current()->has_user_namespace(); }

// Runs after a fork, so it is async-signal-safe. It ends when Ackboard does, because the channel closes.
[[noreturn]] void keep_namespaces(int channel) {
  constexpr int kMostDescriptors = 4096;
  setsid();
  const bool is_in_view = View::current() == nullptr || View::current()->join();
  for (int descriptor = 0; descriptor < kMostDescriptors; ++descriptor) {
    if (descriptor != channel) close(descriptor);
  }
  const bool is_inside =
      is_in_view &&
      unshare((shares_user_namespace() ? 0 : CLONE_NEWUSER) | CLONE_NEWNET | CLONE_NEWNS) == 0 &&
      mount(nullptr, "/", nullptr, MS_REC | MS_SLAVE, nullptr) == 0;
  send_keeper_reply(channel, is_inside ? 0 : errno);
  for (KeeperRequest request; is_inside;) {
    const ssize_t size = recv(channel, &request, sizeof request, 0);
    if (size < 0 && errno == EINTR) continue;
    if (size <= 0) break;
    const bool wants_socket = request.family != 0;
    const int result =
        wants_socket ? socket(request.family, request.type, 0)
                     : mount(request.replacement.data(), request.path.data(), nullptr, MS_BIND, nullptr);
    send_keeper_reply(channel, result < 0 ? errno : 0, wants_socket ? result : -1);
    if (wants_socket) close(result);
  }
  _exit(0);
}

bool write_id_map(pid_t process, const char* file, const std::string& text) {
  return !(std::ofstream("/proc/" + std::to_string(process) + "/" + file) << text << std::flush).fail();
}

int exit_status_of(pid_t child) {
  int status = -1;
  while (waitpid(child, &status, 0) < 0 && errno == EINTR) {
  }
  return status;
}

}  // namespace

PrivateNetwork::PrivateNetwork() : working_folder_(std::filesystem::current_path()) {
  if (View::current() != nullptr) working_folder_ = View::current()->inside(working_folder_);
  // Ubuntu may allow a namespace and deny what is done in it, so every step is tried now.
  for (const auto step : {&PrivateNetwork::start_keeper, &PrivateNetwork::map_ids,
                          &PrivateNetwork::start_loopback, &PrivateNetwork::try_entering}) {
    if (error_.empty()) (this->*step)();
  }
}

PrivateNetwork::~PrivateNetwork() {
  for (const int descriptor : namespaces_) close(descriptor);
  close(channel_);
  if (keeper_ <= 0) return;
  kill(keeper_, SIGKILL);
  exit_status_of(keeper_);
}

void PrivateNetwork::fail(const std::string& step, int error) {
  error_ =
      "this system does not let Ackboard " + step + " (" +
      (error == ENOSPC ? "the limit of namespaces is reached" : std::strerror(error)) +
      "). On Ubuntu 24.04, run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0. Elsewhere, "
      "check the sysctl user.max_user_namespaces, or the seccomp and AppArmor profiles of your container";
}

void PrivateNetwork::start_keeper() {
  std::array<int, 2> ends{};
  if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends.data()) != 0)
    return fail("create a socket", errno);
  channel_ = ends[0];
  keeper_ = fork_while_others_sleep();
  note_own_child(keeper_);
  if (keeper_ == 0) keep_namespaces(ends[1]);
  close(ends[1]);
  receive_keeper_reply(channel_);
  if (errno != 0) fail("create user, network and mount namespaces", errno);
}

// The consumer keeps its user and group. Root keeps all of them, so that it can still switch to another.
void PrivateNetwork::map_ids() {
  if (shares_user_namespace()) return;
  const auto map = [this](const char* file, unsigned id) {
    const std::string own = std::to_string(id);
    return write_id_map(keeper_, file, "0 0 4294967295") ||
           ((file[0] == 'u' || write_id_map(keeper_, "setgroups", "deny")) &&
            write_id_map(keeper_, file, own + " " + own + " 1"));
  };
  if (!map("uid_map", geteuid()) || !map("gid_map", getegid())) fail("map your user into a namespace", errno);
}

void PrivateNetwork::start_loopback() {
  const int handle = new_socket(AF_INET, SOCK_DGRAM);
  ifreq loopback{}, alias{};
  std::ranges::copy("lo", loopback.ifr_name);
  loopback.ifr_flags = IFF_UP | IFF_LOOPBACK | IFF_RUNNING;
  // With AI_ADDRCONFIG, the C library looks up no IPv4 address while 127.0.0.1 is the only one here.
  std::ranges::copy("lo:1", alias.ifr_name);
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK + 1);
  std::memcpy(&alias.ifr_addr, &address, sizeof address);
  if (handle < 0 || ioctl(handle, SIOCSIFFLAGS, &loopback) != 0 || ioctl(handle, SIOCSIFADDR, &alias) != 0)
    fail("start a private loopback interface", errno);
  close(handle);
}

void PrivateNetwork::try_entering() {
  for (std::size_t i = 0; const char* const name : {"user", "net", "mnt"}) {
    const std::string path = "/proc/" + std::to_string(keeper_) + "/ns/" + name;
    const int opened = namespaces_.at(i++) = open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (opened < 0) return fail("open a namespace", errno);
  }
  const pid_t child = fork_while_others_sleep();
  if (child == 0) {
    close(STDERR_FILENO);
    if (View::current() != nullptr && !View::current()->join()) _exit(errno);
    enter();
    _exit(0);
  }
  const int status = child < 0 ? -1 : exit_status_of(child);
  if (status != 0) fail("enter a namespace", WIFEXITED(status) ? WEXITSTATUS(status) : EPERM);
}

int PrivateNetwork::new_socket(int family, int type) const { return ask_keeper(channel_, {family, type}); }

int PrivateNetwork::cover(const std::string& path, const std::string& replacement) const {
  if (access(path.c_str(), F_OK) != 0) return 0;
  KeeperRequest request;
  path.copy(request.path.data(), request.path.size() - 1);
  replacement.copy(request.replacement.data(), request.replacement.size() - 1);
  ask_keeper(channel_, request);
  return errno;
}

void PrivateNetwork::enter() const {
  // Entering a mount namespace changes the working folder.
  const auto missing = std::span(namespaces_).subspan(shares_user_namespace() ? 1 : 0);
  if (std::ranges::all_of(missing, [](int each) { return setns(each, 0) == 0; }) &&
      chdir(working_folder_.c_str()) == 0)
    return;
  const int error = errno;
  constexpr std::string_view kMessage = "ackboard: cannot enter the private network\n";
  [[maybe_unused]] const ssize_t written = write(STDERR_FILENO, kMessage.data(), kMessage.size());
  _exit(error);
}

}  // namespace ackboard::trial

#else

namespace ackboard::trial {

PrivateNetwork::PrivateNetwork() : error_("it needs Linux") {}
PrivateNetwork::~PrivateNetwork() = default;
int PrivateNetwork::new_socket(int /*family*/, int /*type*/) const { return -1; }
int PrivateNetwork::cover(const std::string& /*path*/, const std::string& /*replacement*/) const {
  return ENOSYS;
}
void PrivateNetwork::enter() const { _exit(ENOSYS); }

}  // namespace ackboard::trial

#endif
