// Follows the commands and replies on proxied connections to Redis. All connections share what it learns.
#pragma once

#include "try/live/service.hpp"
#include "try/services/proxy/redis_link.hpp"
#include "try/services/proxy/redis_scripts.hpp"
#include "try/services/unnamed_reads.hpp"
#include "try/services/unnamed_writes.hpp"

namespace ackboard::trial {

void add_redis_result(TranscriptLine& line, std::string_view reply);

class RedisCommands : private ServiceContext {
 public:
  RedisCommands(const ServiceContext& context, UnnamedWrites& unnamed)
      : ServiceContext(context), unnamed_(unnamed) {}

  // Completes `request` before its injection points. `command` is the name in `bytes`.
  void follow_command(RedisLink& link, ProxyRequest& request, std::string_view bytes,
                      const std::string& command);
  // Returns the command that the server gets in place of one that fails with this error.
  static std::string refuse(RedisLink& link, RedisLink::Sent& sent, const std::string& command,
                            const ServiceError& error);
  // Call this for each command that reaches the server.
  void follow_publish(RedisLink& link, std::string_view request, const std::string& command);
  ProxyRequest follow_reply(RedisLink& link, ProxyRequest request, std::string_view response);
  Task<> let_pop_go_first(ProxyRequest request);

  // In the first run, returns the dry run that must precede a script, once for each form of call.
  std::string dry_run_before(RedisLink& link, const ProxyRequest& request, std::string_view bytes,
                             const std::string& command);
  void record_dry_run(const Sight& script, std::string_view reply);

  std::string expiry_probes(RedisLink& link, std::string_view request);
  void record_expiry(const std::string& key, const std::string& reply);
  Task<> record_field_expiries(RedisServer& server);

 private:
  QueueStep queue_step_of(RedisLink& link, std::string_view request, const std::string& command);
  Job* follow_write(RedisLink& link, std::string_view request, const std::string& command, bool has_point,
                    bool is_of_library);

  UnnamedWrites& unnamed_;
  UnnamedReads publishes_, reads_;
  NotificationLog notifications_;
  RedisScripts scripts_;
  std::map<std::uint32_t, std::string> first_writes_;  // of scripts, by Sight::form
  bool has_blocking_pop_ = false;
};

}  // namespace ackboard::trial
