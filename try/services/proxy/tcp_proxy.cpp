// The servers of --proxy: their ports, their snapshots, and the choice of a protocol for each connection.
#include "try/services/proxy/tcp_proxy.hpp"

#include <expected>
#include <format>

#include "io/text/quoted_text.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/judge/recovery.hpp"
#include "try/core/net/address.hpp"
#include "try/services/proxy/plain_protocol.hpp"
#include "try/services/proxy/proxy_forwarder.hpp"
#include "try/services/proxy/proxy_variables.hpp"
#include "try/services/proxy/redis_errors.hpp"
#include "try/services/proxy/redis_protocol.hpp"
#include "try/services/proxy/redis_tables.hpp"
#include "try/services/proxy/resp.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array kHttpErrors{
    ServiceError{.trace = "The service returns an error (503) and does nothing.", .can_last = true}};

constexpr InjectionPoint kHttpPoint{MomentKind::http_requested,
                                    PointFaults::none,
                                    "at the HTTP request",
                                    "when it sent an HTTP request for {}",
                                    "Your consumer calls an HTTP service for {}",
                                    "call for {}",
                                    false,
                                    kHttpErrors};

constexpr InjectionPoint kCallingPoint{MomentKind::calling,
                                       PointFaults::kill_child,
                                       "before the request",
                                       "while its request for {} was in flight",
                                       "Your consumer sends a request for {}",
                                       "request for {}",
                                       false,
                                       kRedisErrors,
                                       "when it sent a request for {}"};
constexpr InjectionPoint kCalledPoint{
    MomentKind::called,
    PointFaults::kill_child,
    "after the request",
    "after the server executed its request for {} but before the response arrived",
    "The server sends its response for {}",
    "response for {}",
    true};
constexpr std::array kProxyPoints{kCallingPoint,
                                  kCalledPoint,
                                  kHttpPoint,
                                  kHttpPoint.unnamed(MomentKind::unnamed_http),
                                  kCallingPoint.unnamed(MomentKind::unnamed_redis_read, PointFaults::none),
                                  kCallingPoint.unnamed(MomentKind::unnamed_script, PointFaults::none),
                                  kCallingPoint.unnamed(MomentKind::unnamed_calling),
                                  kCalledPoint.unnamed(MomentKind::unnamed_called)};

class AnyProxy : public Service, private ServiceContext {
 public:
  explicit AnyProxy(const ServiceContext& context) : ServiceContext(context) {
    traits.has_proxy = true;
    for (const auto& [name, address] : options.pairs("proxy")) add_server(name, address);
  }

  void attach(const ConsumerPointer& consumer) override {
    for (Server& server : servers_) {
      Url proxied = server.url;
      proxied.host = "127.0.0.1";
      proxied.port = ports.listen(server.name, consumer,
                                  [this, &server](const auto& each) { return serve(each, server); });
      add_proxy_variables(server.name, proxied, consumer->variables, consumer->placeholders);
    }
  }

  [[nodiscard]] std::string hint() const override {
    const ProxiedServer* const unused = unused_server();
    return unused == nullptr
               ? ""
               : " It never connected to the proxy for " + unused->name + "." + advice_for(*unused);
  }

  [[nodiscard]] bool is_bypassed() const override {
    return unused_server() != nullptr && !traits.other_servers.empty();
  }

  [[nodiscard]] std::expected<void, std::string> check_baseline() const override {
    const ProxiedServer* const unused = unused_server();
    if (unused == nullptr) return {};
    return std::unexpected(std::format("your consumer did not connect to {} through Ackboard's proxy.{}",
                                       unused->name, advice_for(*unused)));
  }

  Task<> read_store(Snapshot& snapshot) override {
    for (Server& server : servers_) {
      RedisServer& redis = server.redis;
      if (redis.speaks_redis) co_await redis.reader.read(snapshot);
      if (redis.speaks_redis && history.runs.size() == 1) co_await redis_.record_field_expiries(redis);
      if (server.mongo) co_await server.mongo->read(snapshot);
      if (!redis.speaks_redis && !server.mongo) snapshot.unread[{server.name, ""}] = kUnknownProtocol;
    }
  }

  // On the user's server, a key that names no payment may be another client's.
  Task<> expire_key(RowChange row) override {
    const auto server = std::ranges::find(servers_, row.place.store, &ProxiedServer::name);
    if (server == servers_.end()) co_return;
    const std::string key = row.after.contains("key") ? row.after.at("key") : "";
    Run& run = history.runs.back();
    bool has_expired =
        redis_key_form(key) == row.place.name &&
        (options.started_servers.contains(server->name) || recorder.job_or_account_in(key) != nullptr);
    if (has_expired) has_expired = co_await server->redis.reader.expire(key);
    if (!has_expired) {
      assume_untested_is_safe("the expiry of " + row.place.name + " (Ackboard could not end that key)",
                              traits.assumptions);
    } else if (run.expired.insert(row.place).second) {
      recorder.trace(run, "The Redis key " + row.place.name + " expires, after " +
                              recovery_text(std::chrono::seconds(info_at(history, row.place).lifetime_s)) +
                              ".");
    }
  }

 private:
  struct Server : ProxiedServer {
    RedisServer redis;
    std::unique_ptr<ProxiedMongo> mongo{};
  };

  [[nodiscard]] const ProxiedServer* unused_server() const {
    const auto unused = std::ranges::find(servers_, false, &ProxiedServer::is_used);
    return unused == servers_.end() ? nullptr : &*unused;
  }

  [[nodiscard]] std::string advice_for(const ProxiedServer& server) const {
    const std::set<std::string>& others = traits.other_servers;
    const std::string stem = variable_stem(server.name);
    return (others.empty() ? "" : " It tried " + listed({others.begin(), others.end()}) + " instead.") +
           " Make it read " + stem + "_HOST and " + stem +
           "_PORT, or pass the address in another variable: --env VARIABLE={" + server.name +
           "}. If its port is fixed, add --listen " + server.name + "=PORT.";
  }

  void add_server(const std::string& name, const std::string& address) {
    Url url = proxied_url(address);
    if (const auto checked = check_proxy_address(name, address); !checked)
      return loop.refuse(checked.error());
    url.host = resolve_allowed("the server " + name, url.host, options, loop);
    const bool is_redis = names_redis(name, url);
    servers_.push_back({{name, url, is_redis}, {name, RedisReader(loop, name, url), is_redis}});
    if (url.scheme == "mongodb") add_mongo(servers_.back());
  }

  void add_mongo(Server& server) {
    const TrialContext& context = *this;
    if (!server.mongo) server.mongo = std::make_unique<ProxiedMongo>(context, server.name, server.url);
  }

  Task<> serve(const ConnectionPointer& client, Server& server) {
    return forwarder_.serve(client, &server, [this, client, &server](std::string_view first_bytes) {
      return protocol_for(client, server, first_bytes);
    });
  }

  std::unique_ptr<ProxyProtocol> protocol_for(const ConnectionPointer& client, Server& server,
                                              std::string_view first_bytes) {
    const ServiceContext& context = *this;
    if (names_redis(server.name, server.url) || is_resp_command(first_bytes))
      return std::make_unique<RedisProtocol>(context, client, server, server.redis, redis_);
    if (is_mongo_request(first_bytes)) {
      add_mongo(server);
      return std::make_unique<MongoProtocol>(context, client, server, unnamed_, *server.mongo);
    }
    const ServiceId service = is_http_request(first_bytes) ? ServiceId::http : ServiceId::tcp;
    return std::make_unique<PlainProtocol>(context, client, server, unnamed_, service);
  }

  std::deque<Server> servers_;
  UnnamedWrites unnamed_{options, traits};
  RedisCommands redis_{*this, unnamed_};
  ProxyForwarder forwarder_{*this};
};

std::unique_ptr<Service> make_tcp_proxy(const ServiceContext& context) {
  return context.options.setting("proxy").empty() ? nullptr : std::make_unique<AnyProxy>(context);
}

}  // namespace

const ServiceKind TcpProxy::kKind{{"proxied server", "the server", kProxyPoints}, make_tcp_proxy};

}  // namespace ackboard::trial
