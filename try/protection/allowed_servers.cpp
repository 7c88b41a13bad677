#include "try/protection/allowed_servers.hpp"

#include <boost/algorithm/string.hpp>

#include "io/text/quoted_text.hpp"
#include "try/core/url.hpp"
#include "try/process/view/file_tree.hpp"

namespace ackboard::trial {
namespace {

using NamedTexts = std::vector<std::pair<std::string, std::string>>;

bool is_socket_name(const std::string& text) { return text.starts_with('/') || text.starts_with('@'); }

// A host without its port, as in --env REDIS_HOST=127.0.0.1, may be meant for the trial's own server.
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

std::string allowed_host_error(const TrialOptions& options) {
  for (const std::string& entry : options.allowed_hosts) {
    ErrorCode is_name;
    asio::ip::make_address(entry, is_name);
    const Url url("://" + entry);
    if (is_name && !is_socket_name(entry) &&
        (!url.rest.empty() || !url.credentials.empty() || url.has_bad_port()))
      return "--allow-host takes HOST, HOST:PORT or the path of a Unix socket, without a scheme or a login";
  }
  return "";
}

AllowedServers::AllowedServers(const TrialOptions& options, HostNames& names)
    : mocked(
          mocked_hosts_of(options, options.setting("provider") == "stripe" ? Product::stripe : Product::any)),
      names_(names),
      locations_(locations_of_texts(options.environment)),
      database_(locations_in(options.setting("database"))) {
  for (const char* const option : {"proxy", "broker", "emulator"})
    locations_.merge(locations_in(options.setting(option)));
  std::erase_if(locations_, [this](const ServerLocation& each) { return mocked.find(each.host) != nullptr; });
  for (const std::string& entry : options.allowed_hosts) {
    const Url url("://" + entry);
    if (is_socket_name(entry)) {
      locations_.emplace(entry, 0);
    } else if (url.port && (entry.starts_with('[') || std::ranges::count(entry, ':') == 1)) {
      locations_.emplace(url.host, *url.port);
    } else {
      whole_hosts_.push_back(ServerLocation(entry, 1).host);
    }
  }
}

bool AllowedServers::has(const Destination& destination, const Caller& caller) const {
  const auto has_any = [&](const std::set<ServerLocation>& locations) {
    return std::ranges::any_of(locations,
                               [&](const ServerLocation& each) { return destination.is_at(each, names_); });
  };
  if (!caller.option.empty() && (has_any(locations_of_texts(caller.given)) || has_any(database_)))
    return true;
  return has_any(locations_) ||
         (destination.socket.empty() && std::ranges::any_of(whole_hosts_, [&](const std::string& each) {
            return destination.has_host(each, names_);
          }));
}

}  // namespace ackboard::trial
