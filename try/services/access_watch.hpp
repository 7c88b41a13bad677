// Follows what a consumer reaches without a proxy: files and other servers. It records them in the first run,
// and stops the trial before a call that would harm the user's own data.
#pragma once

#include "try/live/service.hpp"
#include "try/services/inherited/replaced_servers.hpp"
#include "try/services/stateless_servers.hpp"

namespace ackboard::trial {

class AccessWatch : private ServiceContext {
 public:
  explicit AccessWatch(const ServiceContext& context) : ServiceContext(context) {}

  [[nodiscard]] WatchedCalls calls_to_watch(const Consumer& consumer) const;
  // Call this for each paused call. Returns false if the call must fail.
  bool permits(const SystemCall& call, const Consumer& consumer);
  void note_open_files(const Consumer& consumer);

 private:
  std::string unproxied(const tcp::endpoint& server, const Consumer& consumer);
  std::string error_for(const SystemCall& call, const std::string& unproxied_server,
                        const Consumer& consumer);
  void note_other_server(const std::string& server);
  void note_file_call(const SystemCall& call, const Run& run);
  bool reaches_other_server(const SystemCall& call);
  void note_state_in(const std::string& file);

  ReplacedServers replaced_{options};
  StatelessServers stateless_{options};
  std::set<std::string> own_sockets_;
};

}  // namespace ackboard::trial
