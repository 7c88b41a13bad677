// Takes a thread dump of a Go program or a JVM while a proxy holds its request.
#pragma once

#include "try/live/source.hpp"
#include "try/locations/thread_dumps.hpp"

namespace ackboard::trial {

class StackReader : private SourceContext {
 public:
  explicit StackReader(const SourceContext& context) : SourceContext(context) {}
  ~StackReader();
  StackReader(const StackReader&) = delete;
  StackReader& operator=(const StackReader&) = delete;

  // The application's frames behind the connection's request. A Go program does not survive this.
  Task<CodeLocation> sender_on(ConnectionPointer connection);

 private:
  Task<std::string> go_dump(pid_t process, ConsumerPointer consumer);
  Task<std::string> jvm_dump(pid_t process);
  [[nodiscard]] CodeLocation in_go(const std::string& dump, std::uint64_t poll_data) const;
  CodeLocation in_jvm(const std::string& dump, pid_t process, int descriptor);
  std::string source_of_frame(const JvmFrame& frame);

  std::set<std::string> sockets_;
  pid_t process_ = 0;
  std::string parts_;                                // of that process
  std::optional<std::vector<std::string>> sources_;  // of JVM languages, below the working folder
  bool has_refused_ = false;                         // a JVM did not open its attach socket
};

}  // namespace ackboard::trial
