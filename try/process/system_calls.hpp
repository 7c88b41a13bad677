// Pauses a consumer at chosen system calls, with Linux's seccomp notifications. This works for any language
// and for static programs, and needs no privilege. A watched process cannot gain privileges, as sudo would.
#pragma once

#include <sys/types.h>

#include <expected>

#include "try/core/net/loop.hpp"

namespace ackboard::trial {

// A call that has not been executed yet.
struct SystemCall {
  enum class Kind : std::uint8_t {
    other,
    write_lock,
    read_lock,
    unlock,
    connect,
    send,  // to an address of its own
    exec,
    sleep,
    bind,
    unix_socket,
    change_file,
    signal,
    hidden  // the system does not let Ackboard read the arguments
  };
  // What the call does to `file`. The last three open it, and `rewrite` empties it first.
  enum class Change : std::uint8_t {
    none,
    attributes,
    create,
    link,
    remove,
    rename,
    resize,
    append,
    write,
    rewrite
  };
  std::uint64_t id = 0;
  Kind kind = Kind::other;
  pid_t thread = 0;
  int descriptor = -1;
  std::int64_t start = 0;  // of the locked bytes
  tcp::endpoint server{};
  std::vector<tcp::endpoint> further_servers{};  // one call can send several datagrams
  std::optional<std::int64_t> sent{};            // what a call that sends returns if it succeeds
  bool is_datagram = false, has_ipv6_socket = false;
  bool binds = false;                 // a Unix socket
  pid_t receiver = 0;                 // of a signal, as kill() takes it
  std::string program{};              // the path to execute
  std::optional<Elapsed> duration{};  // of a sleep, unless it lasts until a fixed time
  std::string file{};  // the absolute path of a changed file or a Unix socket; "@name" for an abstract socket
  std::string source{};  // the old path of a file that is renamed or linked
  Change change = Change::none;
  bool creates = false;                               // a missing file does not fail the call
  bool only_writes = false;                           // the opened file cannot be read
  bool is_exclusive = false;                          // an existing file fails the call
  bool follows_link = false, follows_source = false;  // if `file` or `source` is a symbolic link

  [[nodiscard]] bool opens() const { return change >= Change::append; }
  [[nodiscard]] bool uses_socket() const {
    return kind == Kind::connect || kind == Kind::send || kind == Kind::bind || kind == Kind::unix_socket;
  }
  // A path that opens the locked file, and the file's own path.
  [[nodiscard]] std::string handle() const;
  [[nodiscard]] std::string path() const;
  [[nodiscard]] pid_t process() const;
};

// Programs and the addresses of sockets are always watched.
struct WatchedCalls {
  bool locks = false;  // of a part of a file, as SQLite takes them
  bool sleeps = false;
  bool files = false;       // the calls that write, create or remove one, and those that send a signal
  bool file_locks = false;  // flock()
};

// Fails if this system cannot watch the system calls of a process.
std::expected<void, std::string> check_call_watch();
// Whether the thread waits in a call that this process has received. After a signal, Linux shows such a
// thread like one that waits for a disk.
bool is_paused_by_watch(pid_t thread);

// Whether the program would run with other privileges than the process that executes it.
bool gains_privileges(const std::string& program, pid_t process);

class SystemCallWatch : public std::enable_shared_from_this<SystemCallWatch> {
 public:
  explicit SystemCallWatch(asio::io_context& io) : listener_(io) {}
  ~SystemCallWatch();
  SystemCallWatch(const SystemCallWatch&) = delete;
  SystemCallWatch& operator=(const SystemCallWatch&) = delete;

  // Returns the function that a new process must call before exec. That ends the process if it cannot be
  // watched. The function is empty if check_call_watch() fails.
  std::function<void()> prepare(WatchedCalls calls);
  // Call this after the launch. Returns false if the process is not watched.
  bool start();
  // Returns nothing when the last watched process has ended. The caller waits until resume().
  Task<std::optional<SystemCall>> next();
  // With an error, the call is not executed and fails with that errno. Returns false if the thread no longer
  // waits.
  bool resume(const SystemCall& call, int error = 0);
  // The call is not executed, and returns that result.
  void skip(const SystemCall& call, std::int64_t result);
  // Completes the call, after it has put the socket in the place of the call's own. Returns false if it
  // cannot.
  bool replace_socket(const SystemCall& call, int socket);
  asio::any_io_executor executor() { return listener_.get_executor(); }

 private:
  bool respond(const SystemCall& call, std::int64_t result, int error, bool executes);

  std::array<int, 2> channel_{-1, -1};  // carries the listener from the new process
  asio::posix::stream_descriptor listener_;
};

}  // namespace ackboard::trial
