// What the proxy knows about a server that may be Redis, and about one connection to it.
#pragma once

#include "try/services/notifications.hpp"
#include "try/services/proxy/proxy_protocol.hpp"
#include "try/services/proxy/redis_snapshot.hpp"

namespace ackboard::trial {

struct RedisServer {
  std::string name;
  RedisReader reader;
  bool speaks_redis = false;                        // by its name, or by what the consumer has sent
  std::map<std::string, Millis> expiring_fields{};  // in the latest snapshot of the fault-free run
  std::map<std::string, std::vector<std::string>> selected{};  // the databases of each script, by its SHA-1
};

struct RedisLink {
  // A command that has reached the server.
  struct Sent {
    ProxyRequest request{};
    std::string probed_key{};    // set if the proxy itself asks for this key's lifetime
    std::string refusal{};       // an injected error, which replaces the server's reply
    bool is_dry_run = false;     // the proxy itself asks what the script of the request's `sight` does
    bool shows_loading = false;  // it is an INFO that came while the server seems to load its data
  };

  RedisLink(const Connection& from, RedisServer& to) : client(from), target(to) {}

  const Connection& client;
  RedisServer& target;
  bool is_in_multi = false;
  std::vector<Notification> unsent;  // until the end of the transaction
  std::set<std::string> unprobed_keys;
  std::deque<Sent> unanswered;
  Job* queued_in_multi = nullptr;  // the job of the open transaction's unnamed writes
  struct Transaction {
    bool is_of_library = false, stores_job = false, touches_jobs = false, pushes = false, is_refused = false;
    std::uint32_t form = 0;
  } multi;
  std::string database = "0";
};

}  // namespace ackboard::trial
