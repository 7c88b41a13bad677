// A temporary server of the installed Redis or Valkey. It has no password, and saves nothing.
#pragma once

#include "try/services/temporary_server.hpp"

namespace ackboard::trial {

// The path of redis-TOOL or valkey-TOOL, such as "server" or "cli". Empty if neither is installed.
std::string redis_program(const std::string& tool);
// Whether the name of a --proxy says that it is one of these servers.
bool can_be_temporary_redis(const std::string& name);

class TemporaryRedis : public TemporaryServer {
 public:
  // Waits until the server accepts connections. `name` is that of its --proxy.
  TemporaryRedis(std::string name, std::function<bool()> interrupted);
  ~TemporaryRedis();
  TemporaryRedis(const TemporaryRedis&) = delete;
  TemporaryRedis& operator=(const TemporaryRedis&) = delete;

  // The value for its --proxy.
  [[nodiscard]] std::string address() const;

 private:
  std::string name_;
  std::uint16_t port_ = 0;
};

}  // namespace ackboard::trial
