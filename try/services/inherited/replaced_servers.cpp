#include "try/services/inherited/replaced_servers.hpp"

#include <filesystem>

#include "io/text/quoted_text.hpp"
#include "try/services/inherited/redirection.hpp"
#include "try/services/sql/database_kind.hpp"
#include "try/sql_or_shell.hpp"

namespace ackboard::trial {
namespace {

// The clients of PostgreSQL and MySQL reach a server on this machine through its socket too.
bool is_socket_of(const std::string& socket, const ServerLocation& location) {
  constexpr int kMysqlPort = 3306;
  std::error_code missing;
  if (location.port == 0)
    return std::filesystem::weakly_canonical(socket, missing) ==
               std::filesystem::weakly_canonical(location.host, missing) &&
           !missing;
  const std::string name = std::filesystem::path(socket).filename();
  return location.host == "localhost" &&
         (name == ".s.PGSQL." + std::to_string(location.port) ||
          (location.port == kMysqlPort && (name == "mysql.sock" || name == "mysqld.sock")));
}

bool has_unwatched_command(const TrialOptions& options) {
  const auto is_command = [&](const char* option) {
    const std::string script = options.setting(option);
    return !script.empty() && !is_plain_sql(script) && !is_list_of_sql_files(script);
  };
  return is_command("migrate") ||
         (options.old_files == nullptr && (is_command("setup") || is_command("enqueue")));
}

}  // namespace

ReplacedServers::ReplacedServers(const TrialOptions& options)
    : options_(options), replaced_(inherited_servers(options)) {
  const std::set<ServerProduct> products = replaced_products(options);
  for (const auto& [name, value] : options.settings) allowed_.merge(locations_in(value));
  for (const auto& [name, value] : options.environment) allowed_.merge(locations_in(value));
  std::erase_if(replaced_, [&](const NamedServer& each) {
    return !products.contains(each.product) ||
           std::ranges::count(options.allowed_hosts, each.location.host) > 0;
  });
}

void ReplacedServers::compare_with(const Variables& given) {
  if (std::exchange(is_compared_, true) || replaced_.empty()) return;
  std::vector<InheritedVariable> visible;
  for (const auto& [name, value] : given) visible.push_back({name, value});
  std::ranges::copy_if(
      inherited_variables(options_), std::back_inserter(visible),
      [&](const InheritedVariable& each) { return each.is_loaded && !given.contains(each.name); });
  for (const NamedServer& each : named_servers(visible, product_of_scheme(database_of(options_).scheme))) {
    // A port alone, such as FORWARD_DB_PORT for Docker Compose, names a server only if the user gave it.
    const bool is_given = given.contains(each.variable.name);
    if (!is_given && each.variable.name.ends_with("PORT")) continue;
    const bool is_also_replaced = std::ranges::any_of(replaced_, [&](const NamedServer& other) {
      return other.location == each.location && given.contains(other.variable.name);
    });
    if (allowed_.insert(each.location).second && !is_given && is_also_replaced) kept_.push_back(each);
  }
  std::erase_if(replaced_, [&](const NamedServer& each) {
    return !given.contains(each.variable.name) || allowed_.contains(each.location);
  });
}

// A name is looked up only when the consumer connects to its port.
const std::set<ServerLocation>& ReplacedServers::resolved(const ServerLocation& location) {
  const auto [found, is_new] = addresses_.try_emplace(location, std::set{location});
  if (!is_new || location.host == "localhost") return found->second;
  asio::io_context io;
  ErrorCode unknown;
  for (const auto& each :
       tcp::resolver(io).resolve(location.host, "0", tcp::resolver::numeric_service, unknown))
    found->second.emplace(each.endpoint().address().to_string(), location.port);
  return found->second;
}

bool ReplacedServers::reaches(const SystemCall& call, const ServerLocation& location) {
  if (call.kind == SystemCall::Kind::unix_socket) return is_socket_of(call.file, location);
  return call.kind == SystemCall::Kind::connect && location.port != 0 &&
         call.server.port() == location.port &&
         resolved(location).contains({call.server.address().to_string(), location.port});
}

void ReplacedServers::warn_of_kept_server(const SystemCall& call, const std::string& caller) {
  const auto kept =
      std::ranges::find_if(kept_, [&](const NamedServer& each) { return reaches(call, each.location); });
  if (kept == kept_.end()) return;
  options_.say("warning: your " + caller + " connects to your own " +
               std::string(product_title(kept->product)) +
               " server, and may write there. Ackboard allows that because of " + kept->variable.title() +
               "; remove that variable to have it denied.");
  kept_.erase(kept);
}

std::string ReplacedServers::error_for(const SystemCall& call, const std::string& caller) {
  warn_of_kept_server(call, caller);
  std::set<std::string> titles;
  const NamedServer* server = nullptr;
  for (const NamedServer& each : replaced_) {
    if (!reaches(call, each.location)) continue;
    titles.insert(each.variable.title());
    server = &each;
  }
  if (server == nullptr ||
      std::ranges::any_of(allowed_, [&](const auto& each) { return reaches(call, each); }))
    return "";
  const std::string address = call.kind == SystemCall::Kind::unix_socket
                                  ? call.file
                                  : server->location.host + ":" + std::to_string(server->location.port);
  return "Ackboard denied your " + caller + "'s connection to " + address + ", your own " +
         std::string(product_title(server->product)) + " server from " +
         listed({titles.begin(), titles.end()}) + ". The trial's address is in the environment: make your " +
         caller +
         " read it there, and let no file "
         "override it. "
         "If the trial may write to your server, pass that address with --env" +
         (has_unwatched_command(options_)
              ? ". Commands such as --migrate are not denied, and may have reached it"
              : "");
}

}  // namespace ackboard::trial
