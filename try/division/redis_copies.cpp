// Starts a Redis server for each copy, from a dump of the original.
#include <boost/algorithm/string.hpp>
#include <expected>
#include <filesystem>
#include <fstream>
#include <thread>

#include "try/core/net/address.hpp"
#include "try/division/store_copies.hpp"
#include "try/process/blocking_command.hpp"
#include "try/process/free_port.hpp"
#include "try/process/processes.hpp"
#include "try/services/proxy/temporary_redis.hpp"

namespace ackboard::trial {
namespace {

// These settings change what a consumer sees.
constexpr std::array kCopiedSettings{"databases", "maxmemory", "maxmemory-policy", "notify-keyspace-events",
                                     "timeout"};

Url proxy_url(const std::string& address) {
  return Url(boost::contains(address, "://") ? address : "://" + address);
}

std::string redis_string(const std::string& text) {
  std::string escaped = boost::replace_all_copy(text, "\\", "\\\\");
  boost::replace_all(escaped, "\"", "\\\"");
  return '"' + boost::replace_all_copy(escaped, "\n", "\\n") + '"';
}

class RedisOriginal {
 public:
  RedisOriginal(Url url, const ProcessGuard& guard, std::function<bool()> must_stop)
      : url_(std::move(url)), guard_(guard), must_stop_(std::move(must_stop)) {}

  // Returns false if the server does not hand out its settings or its data.
  bool read() {
    if (!url_.user().empty() && url_.user() != "default") return false;
    for (const std::string name : kCopiedSettings) {
      const std::string reply = ask(url_, {"config", "get", name}).output;
      if (!reply.starts_with(name + "\n")) return false;
      settings_ += name + " " + redis_string(boost::trim_copy(reply.substr(name.size()))) + "\n";
    }
    // A dump begins only after 5 s, so an empty server is spared it.
    has_keys_ = boost::trim_copy(ask(url_, {"info", "keyspace"}).output) != "# Keyspace";
    return !has_keys_ || ask(url_, {"--rdb", dump_}).succeeded;
  }

  // Returns the port of the new server, or 0.
  [[nodiscard]] int start_copy() const {
    Url url = url_;
    url.host = "127.0.0.1";
    url.port = free_port();
    const std::string folder = guard_.folder() + "/redis-" + std::to_string(*url.port);
    std::filesystem::create_directory(folder);
    if (has_keys_) std::filesystem::copy_file(dump_, folder + "/dump.rdb");
    std::ofstream(folder + "/redis.conf")
        << settings_ << "bind 127.0.0.1\nsave \"\"\nport " << *url.port << "\ndir " << redis_string(folder)
        << "\nrequirepass " << redis_string(url_.password()) << "\n";
    const Launched server = launch({{redis_program("server"), folder + "/redis.conf"}, {}}, guard_);
    while (server.fault == 0 && activity_of(server.group).is_alive && !must_stop_()) {
      if (ask(url, {"ping"}).output == "PONG\n") return *url.port;
      std::this_thread::sleep_for(Timeouts::kFastPoll);
    }
    return 0;
  }

 private:
  [[nodiscard]] CommandResult ask(const Url& server, const std::vector<std::string>& words) const {
    Launch client{{redis_program("cli"), "-h", server.host, "-p", std::to_string(*server.port)}, {}};
    client.command.insert(client.command.end(), words.begin(), words.end());
    if (!server.password().empty()) client.environment.emplace_back("REDISCLI_AUTH", server.password());
    return run_to_end(client, guard_, must_stop_);
  }

  Url url_;
  const ProcessGuard& guard_;
  std::function<bool()> must_stop_;
  std::string settings_, dump_ = guard_.folder() + "/dump.rdb";
  bool has_keys_ = false;
};

std::string proxy_at_port(const std::string& name, const Url& url, int port) {
  return name + "=" + (url.scheme.empty() ? "" : url.scheme + "://") + url.credentials +
         "127.0.0.1:" + std::to_string(port) + url.rest;
}

}  // namespace

bool is_redis_proxy(const std::string& name, const std::string& address) {
  if (address == kTemporary) return can_be_temporary_redis(name);
  const Url url = proxy_url(address);
  return !url.host.empty() && !url.has_bad_port() &&
         (url.scheme == "redis" || (url.scheme.empty() && url.port && boost::icontains(name, "redis")));
}

std::expected<void, std::string> copy_redis(std::vector<TrialOptions>& copies, const ProcessGuard& guard) {
  const TrialOptions options = copies.front();
  std::map<std::pair<std::string, int>, std::vector<int>> ports;  // two proxies may lead to one server
  for (TrialOptions& copy : copies) copy.settings["proxy"].clear();
  for (const auto& [name, address] : options.pairs("proxy")) {
    if (redis_program("server").empty() || redis_program("cli").empty())
      return std::unexpected("copying Redis needs redis-server and redis-cli on this machine");
    Loop checks;
    Url url = proxy_url(address);
    url.port = url.port.value_or(6379);
    url.host = resolve_allowed("the server " + name, url.host, options, checks);
    if (!checks.is_ok()) return std::unexpected(checks.ending().trouble);
    std::vector<int>& own = ports[{is_loopback(url.host) ? "" : url.host, *url.port}];
    RedisOriginal original(url, guard, [&] { return options.interrupted() || checks.now() > kCopyTime; });
    if (own.empty() && !original.read())
      return std::unexpected("copying the server of --proxy " + name +
                             " needs the commands CONFIG and SYNC, as the default user");
    while (own.size() < copies.size()) {
      if (own.emplace_back(original.start_copy()) == 0)
        return std::unexpected("redis-server did not start with the data of --proxy " + name);
    }
    for (std::size_t index = 0; index < copies.size(); ++index)
      copies[index].add_pair("proxy", proxy_at_port(name, url, own[index]));
  }
  return {};
}

}  // namespace ackboard::trial
