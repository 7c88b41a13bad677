// The loopback ports at which a consumer reaches Ackboard. Each process gets ports of its own, so that every
// connection has a known owner. All processes share a port that --listen fixes. With --isolate, the ports are
// in the private network.
#pragma once

#include "try/live/recorder.hpp"
#include "try/process/consumer.hpp"
#include "try/process/private_network.hpp"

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

  // Returns nullptr without --isolate.
  [[nodiscard]] const PrivateNetwork* network() const { return network_ ? &*network_ : nullptr; }
  // Makes a consumer that is about to start enter the private network, if there is one.
  void confine(Consumer& consumer) const;
  // In the private network, a service also has the port that its real server has outside.
  void add_usual_port(const std::string& name, int number);

  // Opens a socket or an acceptor in the consumer's network.
  template <class Socket, class Endpoint>
  ErrorCode open_inside(Socket& socket, const Endpoint& endpoint) const {
    const auto protocol = endpoint.protocol();
    ErrorCode error;
    if (!network_) {
      socket.open(protocol, error);
      return error;
    }
    const int descriptor = network_->new_socket(protocol.family(), protocol.type());
    if (descriptor < 0) return {errno, boost::system::system_category()};
    socket.assign(protocol, descriptor, error);
    return error;
  }

 private:
  struct FixedPort {
    std::uint16_t number = 0;  // of --listen
    std::list<tcp::acceptor> acceptors;
    std::vector<ConsumerPointer> consumers;  // the oldest first
    Serve serve;
  };

  void isolate();
  void open(const std::string& name, const std::string& port);
  [[nodiscard]] tcp::acceptor acceptor_at(const tcp::endpoint& endpoint) const;  // throws if it cannot listen
  Task<> accept_shared(tcp::acceptor* acceptor, FixedPort* port);

  std::optional<PrivateNetwork> network_;
  std::map<std::string, FixedPort> fixed_, usual_;
  std::set<std::string> names_;  // of the services in use
};

}  // namespace ackboard::trial
