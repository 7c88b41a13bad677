#include "try/protection/allowed_servers.hpp"

#include <boost/algorithm/string.hpp>
#include <expected>

#include "io/text/quoted_text.hpp"
#include "try/core/net/address.hpp"
#include "try/process/view/file_tree.hpp"
#include "try/services/proxy/proxy_variables.hpp"
#include "try/services/proxy/redis_keys.hpp"
#include "try/services/sql/allowed_databases.hpp"
#include "try/services/sql/database_kind.hpp"

namespace ackboard::trial {
namespace {

using NamedTexts = std::vector<std::pair<std::string, std::string>>;

bool is_socket_name(const std::string& text) { return text.starts_with('/') || text.starts_with('@'); }

// A host without its port, as in REDIS_HOST=127.0.0.1, may be meant for the trial's own server.
std::set<ServerLocation> locations_of_texts(const NamedTexts& texts) {
  std::set<ServerLocation> locations;
  std::vector<InheritedVariable> variables;
  for (const auto& [name, text] : texts) {
    locations.merge(locations_in(text));
    variables.push_back({name, text});
  }
  for (const NamedServer& each : named_servers(variables, ServerProduct::unknown)) {
    if (std::ranges::count(variables, each.prefix + "PORT", &InheritedVariable::name) > 0)
      locations.insert(each.location);
  }
  return locations;
}

// The clients of PostgreSQL and MySQL reach a server on this machine through its socket too.
bool is_socket_of(const std::string& socket, const ServerLocation& location) {
  constexpr int kMysqlPort = 3306;
  std::error_code missing;
  if (location.port == 0) return socket == location.host || fs::equivalent(socket, location.host, missing);
  const std::string name = fs::path(socket).filename();
  return location.host == "localhost" &&
         (name == ".s.PGSQL." + std::to_string(location.port) ||
          (location.port == kMysqlPort && (name == "mysql.sock" || name == "mysqld.sock")));
}

}  // namespace

bool Destination::has_host(const std::string& other, HostNames& names) const {
  ErrorCode is_name;
  if (asio::ip::make_address(other, is_name) == address && !is_name) return true;
  return host.empty() || address.is_loopback() ? names.has_address(other, address) : host == other;
}

bool Destination::is_at(const ServerLocation& location, HostNames& names) const {
  return socket.empty() ? port == location.port && has_host(location.host, names)
                        : is_socket_of(socket, location);
}

std::expected<void, std::string> check_allowed_hosts(const TrialOptions& options) {
  for (const std::string& entry : options.allowed_hosts) {
    ErrorCode is_name;
    asio::ip::make_address(entry, is_name);
    const Url url("://" + entry);
    if (is_name && !is_socket_name(entry) &&
        (!url.rest.empty() || !url.credentials.empty() || url.has_bad_port()))
      return std::unexpected(
          "--allow-host takes HOST, HOST:PORT or the path of a Unix socket, without a scheme or a login");
  }
  return {};
}

AllowedServers::AllowedServers(const TrialOptions& options, HostNames& names)
    : mocked(
          mocked_hosts_of(options, options.setting("provider") == "stripe" ? Product::stripe : Product::any)),
      options_(options),
      names_(names) {
  for (const char* const option : {"database", "proxy", "broker", "emulator"})
    proxied_.merge(locations_in(options.setting(option)));
  for (const std::string& entry : options.allowed_hosts) {
    const Url url("://" + entry);
    if (is_socket_name(entry)) {
      allowed_.emplace(entry, 0);
    } else if (url.port && (entry.starts_with('[') || std::ranges::count(entry, ':') == 1)) {
      allowed_.emplace(url.host, *url.port);
    } else if (const std::string host = ServerLocation(entry, 1).host;
               is_loopback(host) || std::ranges::count(proxied_, host, &ServerLocation::host) == 0) {
      whole_hosts_.push_back(host);  // otherwise the entry only confirms that option's server
    }
  }
}

bool AllowedServers::is_among(const Destination& destination,
                              const std::set<ServerLocation>& locations) const {
  return std::ranges::any_of(locations,
                             [&](const ServerLocation& each) { return destination.is_at(each, names_); });
}

// A server's socket would lead past check_for().
bool AllowedServers::has(const Destination& destination, const Caller& caller) const {
  if (is_among(destination, allowed_)) return true;
  if (!destination.socket.empty() && check_for(destination, caller).first_request_in) return false;
  if (!caller.option.empty() &&
      (is_among(destination, locations_of_texts(caller.given)) || is_among(destination, proxied_)))
    return true;
  return destination.socket.empty() && std::ranges::any_of(whole_hosts_, [&](const std::string& each) {
           return destination.has_host(each, names_);
         });
}

RequestCheck AllowedServers::check_for(const Destination& destination, const Caller& caller) const {
  if (caller.is_sql_client || is_among(destination, allowed_)) return {};
  if (is_among(destination, locations_in(options_.setting("database")))) {
    if (DatabaseRule rule = database_rule(options_, caller))
      return known_kind_of(database_of(options_)).request_check(std::move(rule));
  }
  for (const auto& [name, address] : options_.pairs("proxy")) {
    if (is_among(destination, locations_in(address)))
      return redis_request_check(options_, name, proxied_url(address), caller);
  }
  return {};
}

}  // namespace ackboard::trial
