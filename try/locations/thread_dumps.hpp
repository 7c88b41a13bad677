// Finds the sender of a request in the thread dump of a Go program or a JVM. This does no I/O.
#pragma once

#include <functional>

#include "try/core/code_place.hpp"

namespace ackboard::trial {

// The frames in `module` of the goroutine that waits for a socket. `poll_data` is the value that the runtime
// has registered for that socket with epoll.
CodeLocation sender_in_go_dump(const std::string& dump, std::uint64_t poll_data, const std::string& module);

struct JvmFrame {
  std::string type;  // "shop/Billing$1"
  std::string file;  // "shop/Billing.java"
};
// `reads_socket` receives the system's ID of a thread. `path_of` returns an empty string for a library's
// frame.
CodeLocation sender_in_jvm_dump(const std::string& dump, const std::function<bool(int)>& reads_socket,
                                const std::function<std::string(const JvmFrame&)>& path_of);

}  // namespace ackboard::trial
