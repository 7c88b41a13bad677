// A server of --proxy, and one connection to it.
#pragma once

#include "try/live/transcript.hpp"
#include "try/services/mongodb/proxied_mongo.hpp"
#include "try/services/notifications.hpp"
#include "try/services/proxy/redis_snapshot.hpp"
#include "try/services/proxy/resp.hpp"

namespace ackboard::trial {

struct ProxiedServer {
  std::string name;
  Url url;  // its scheme is empty if the user gave HOST:PORT
  RedisReader reader;
  bool is_redis = false, is_used = false;
  bool speaks_redis = is_redis;     // by its name, or by what the consumer has sent
  std::set<std::string> routine{};  // the forms of requests that the consumer sends while it has no job
  std::map<std::string, Millis> expiring_fields{};             // in the latest snapshot of the fault-free run
  std::map<std::string, std::vector<std::string>> selected{};  // the databases of each script, by its SHA-1
  std::shared_ptr<ProxiedMongo> mongo{};
};

struct ProxyLink {
  struct Request {
    Job* job = nullptr;  // nullptr if the request is no injection point
    Sight sight{MomentKind::called};
    std::string shown{};        // in a trace: "SET lock:{id} to redis"
    std::string probed_key{};   // set if the proxy itself asks for this key's lifetime
    Job* queued_job = nullptr;  // stands in for `job` in a queue worker's request that names no payment
    TranscriptEntry transcribed{};
    Job* reader = nullptr;    // stands in for `job` in a read of Redis that names no payment
    Job* adder = nullptr;     // the same in a script that may add a job, and is otherwise no step
    std::string refusal{};    // an injected error, which replaces the server's reply
    bool is_dry_run = false;  // the proxy itself asks what the script of `sight` does
  };

  ProxyLink(ConnectionPointer accepted, ProxiedServer& to, Loop& loop)
      : client(std::move(accepted)), target(to), server(loop.io()) {}

  void close() {
    ErrorCode ignored;
    server.close(ignored);
    client->close();
  }

  // Returns 0 until the buffer has a whole message.
  [[nodiscard]] std::size_t message_size(std::string_view buffer) const {
    return is_redis ? resp_size(buffer) : is_mongo ? mongo_message_size(buffer) : buffer.size();
  }

  ConnectionPointer client;
  ProxiedServer& target;
  tcp::socket server;
  bool is_redis = target.is_redis, is_http = false, is_mongo = false;
  MongoMessage mongo_command;  // the latest one
  bool is_in_multi = false;
  std::vector<Notification> unsent;  // until the end of the transaction
  std::set<std::string> unprobed_keys;
  std::deque<Request> unanswered;
  Job* uncommitted = nullptr;      // named on this connection since its last commit
  Job* queued_in_multi = nullptr;  // the job of the open transaction's unnamed writes
  struct Transaction {
    bool is_of_library = false, stores_job = false, touches_jobs = false, pushes = false, is_refused = false;
    std::uint32_t form = 0;
  } multi;
  std::string database = "0";
};
using ProxyLinkPointer = std::shared_ptr<ProxyLink>;

}  // namespace ackboard::trial
