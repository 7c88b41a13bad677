// The user's own servers, whose inherited addresses the trial has replaced. A consumer that still finds one,
// as in a .env file that outranks its environment, would work on the user's data.
#pragma once

#include "try/process/system_calls.hpp"
#include "try/services/inherited/named_servers.hpp"

namespace ackboard::trial {

class ReplacedServers {
 public:
  explicit ReplacedServers(const TrialOptions& options);

  // Takes all variables that Ackboard has given to a consumer. A server that it can still find in its
  // environment is not replaced. Only the first call counts.
  void compare_with(const Variables& given);
  [[nodiscard]] bool is_empty() const { return replaced_.empty() && kept_.empty(); }
  // Returns the error for a call that connects to one of the servers, and otherwise an empty string.
  [[nodiscard]] std::string error_for(const SystemCall& call, const std::string& caller = "consumer");

 private:
  void warn_of_kept_server(const SystemCall& call, const std::string& caller);
  [[nodiscard]] bool reaches(const SystemCall& call, const ServerLocation& location);
  const std::set<ServerLocation>& resolved(const ServerLocation& location);

  const TrialOptions& options_;
  std::vector<NamedServer> replaced_;
  std::vector<NamedServer> kept_;  // a replaced variable names each of them too
  std::set<ServerLocation> allowed_;
  std::map<ServerLocation, std::set<ServerLocation>> addresses_;
  bool is_compared_ = false;
};

}  // namespace ackboard::trial
