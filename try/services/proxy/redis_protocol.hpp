// A proxied connection to Redis. Replies come in the order of their commands, so a pipeline has several open.
#pragma once

#include "try/services/proxy/redis_commands.hpp"

namespace ackboard::trial {

class RedisProtocol : public ProxyProtocol {
 public:
  RedisProtocol(const ServiceContext& context, ConnectionPointer client, ProxiedServer& server,
                RedisServer& redis, RedisCommands& commands)
      : ProxyProtocol(context, std::move(client), server), link_(*client_, redis), commands_(commands) {}

  [[nodiscard]] std::size_t message_size(std::string_view buffer) const override;
  std::optional<ProxyRequest> read_request(std::string& bytes) override;
  Task<std::string> release_request(ProxyRequest request, std::string bytes,
                                    const ServiceError* error) override;
  Task<std::optional<ProxyResponse>> read_response(std::string bytes) override;

 private:
  [[nodiscard]] std::string target_of(std::string_view request) const override;
  std::optional<ProxyResponse> response_in(std::string reply);

  RedisLink link_;
  RedisCommands& commands_;
};

}  // namespace ackboard::trial
