// The network of --isolate: Linux namespaces that have only a loopback interface, and need no privileges.
//
// Only the consumer enters them. Ackboard stays outside, where it reaches the real database and broker. A
// small process inside creates sockets for it, and a socket stays in the network in which it was created.
#pragma once

#include <sys/types.h>

#include <array>
#include <functional>
#include <string>

namespace ackboard::trial {

class PrivateNetwork {
 public:
  PrivateNetwork();
  ~PrivateNetwork();
  PrivateNetwork(const PrivateNetwork&) = delete;
  PrivateNetwork& operator=(const PrivateNetwork&) = delete;

  // Why this system has no such network. If it is not empty, nothing else works.
  [[nodiscard]] const std::string& error() const { return error_; }

  // Returns a descriptor, or -1 with errno set.
  [[nodiscard]] int new_socket(int family, int type) const;
  // Makes the consumer see another file or folder at `path`, if that exists. Returns an errno.
  [[nodiscard]] int cover(const std::string& path, const std::string& replacement) const;
  // Call this between fork and exec, after the process has entered the trial's view. It ends the process if
  // that cannot enter.
  void enter() const;

 private:
  void fail(const std::string& step, int error);
  void start_keeper();
  void map_ids();
  void start_loopback();
  void try_entering();

  std::string error_, working_folder_;
  pid_t keeper_ = -1;
  int channel_ = -1;
  std::array<int, 3> namespaces_{-1, -1, -1};
};

}  // namespace ackboard::trial
