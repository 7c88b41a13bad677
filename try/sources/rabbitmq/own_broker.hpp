// A RabbitMQ of our own: installed on this machine, started with data and ports of its own, on loopback, and
// gone with everything that it wrote when this is.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "try/process/free_port.hpp"
#include "try/process/processes.hpp"
#include "try/sources/rabbitmq/broker_address.hpp"

namespace ackboard::trial {

class OwnBroker {
 public:
  // Waits until it answers.
  explicit OwnBroker(const std::function<bool()>& interrupted);
  ~OwnBroker();
  OwnBroker(const OwnBroker&) = delete;
  OwnBroker& operator=(const OwnBroker&) = delete;

  // Why there is none: sentences. Empty: it runs.
  [[nodiscard]] const std::string& trouble() const { return trouble_; }
  [[nodiscard]] bool is_installed() const { return is_installed_; }
  [[nodiscard]] bool has_exited() const;
  [[nodiscard]] std::string output() const;  // its last lines
  [[nodiscard]] const BrokerAddress& address() const { return address_; }

 private:
  ProcessGuard guard_;
  BrokerAddress address_;
  std::string trouble_, log_ = guard_.folder() + "/output";
  bool is_installed_ = false;
  std::vector<pid_t> groups_;  // the broker and what it needs
};

}  // namespace ackboard::trial
