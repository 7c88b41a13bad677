// What the consumer tried to reach besides the trial's own servers, and what the user should do about it.
#pragma once

#include "try/live/recorder.hpp"
#include "try/services/mock/api_call.hpp"
#include "try/services/stateless_servers.hpp"

namespace ackboard::trial {

class OutsideLog : private TrialContext {
 public:
  explicit OutsideLog(const TrialContext& context) : TrialContext(context) {}

  const StatelessServers stateless{options};

  // A lookup in the private network that found no mock. It stops the trial only after a delivery, because a
  // start may not need the host.
  void add_refused_host(const std::string& host);
  // A request for a host that is not mocked stops the trial, unless it is telemetry. It names HOST or
  // HOST:PORT.
  void deny_request(const std::string& host, const std::string& authority);
  // Without an alert, the client closed a TLS connection before its first request, which may be harmless.
  void add_distrust(const std::string& host, bool has_alert);
  void add_call(const ApiCall& call, const ProviderAnswer& answer);

  // Sentences for a first run that failed. Each starts with a space.
  [[nodiscard]] std::string obstacles() const;

 private:
  std::set<std::string> refused_, refused_at_start_, distrusted_, abandoned_, called_;
  std::map<std::string, std::map<std::string, int>> unconfigured_;  // by host and route, the status
  std::map<std::string, std::string> notes_;                        // by host, on those routes
  std::string last_error_;
};

}  // namespace ackboard::trial
