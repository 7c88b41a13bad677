// The loopback ports at which a consumer reaches Ackboard. Each process gets ports of its own, so that every
// connection has a known owner. All processes share a port that --listen fixes.
#pragma once

#include "try/core/drive/recorder.hpp"
#include "try/process/consumer.hpp"

namespace ackboard::trial {

class Ports : private TrialContext {
 public:
  using Serve = std::function<Task<>(const ConnectionPointer&)>;

  // Opens the fixed ports. Fails the trial if one is invalid or in use.
  explicit Ports(const TrialContext& context);

  // Returns the consumer's port for the service that --listen calls `name`. Spawns `serve` for each
  // connection.
  std::uint16_t listen(const std::string& name, const ConsumerPointer& consumer, Serve serve);
  // Fails the trial if --listen names no service. Call this when all services have attached a consumer.
  void check_names();
  [[nodiscard]] bool is_open_for(const Consumer& consumer, std::uint16_t port) const;

 private:
  struct FixedPort {
    std::uint16_t number = 0;
    std::list<tcp::acceptor> acceptors;
    std::vector<ConsumerPointer> consumers;  // the oldest first
    Serve serve;
  };

  void open(const std::string& name, const std::string& port);
  Task<> accept_shared(tcp::acceptor* acceptor, FixedPort* port);

  std::map<std::string, FixedPort> fixed_;
  std::set<std::string> names_;  // of the services in use
};

}  // namespace ackboard::trial
