// Passes the consumer's system calls to the trial's protection, and records in the first run which files and
// servers it uses without a proxy.
#pragma once

#include <expected>

#include "try/live/service.hpp"
#include "try/process/protection.hpp"
#include "try/process/system_calls.hpp"
#include "try/services/file_store.hpp"

namespace ackboard::trial {

class AccessWatch : private ServiceContext {
 public:
  explicit AccessWatch(const ServiceContext& context) : ServiceContext(context) {}

  [[nodiscard]] WatchedCalls calls_to_watch(const Consumer& consumer) const;
  // Call this for each paused call. If it returns false, it has answered the call.
  bool permits(SystemCallWatch& watch, const SystemCall& call, const Consumer& consumer);
  void note_open_files(const Consumer& consumer);
  void read_files(Snapshot& snapshot) { files_.read(snapshot); }

 private:
  [[nodiscard]] std::expected<void, std::string> check_copy_access(const SystemCall& call, Ruling::Peer peer,
                                                                   const Consumer& consumer) const;
  void note_peer(const SystemCall& call, Ruling::Peer peer, bool is_baseline);
  void note_file_call(const SystemCall& call, const Run& run);
  void note_state_in(const std::string& file);

  FileStore files_{*this};
};

}  // namespace ackboard::trial
