#include "try/services/sql/script_variables.hpp"

#include <algorithm>
#include <array>
#include <boost/algorithm/string.hpp>
#include <filesystem>
#include <regex>

#include "io/files/whole_file.hpp"
#include "try/core/net/address.hpp"
#include "try/services/aws/aws_variables.hpp"
#include "try/services/inherited/redirection.hpp"
#include "try/services/proxy/proxy_variables.hpp"
#include "try/services/proxy/redis_login.hpp"
#include "try/services/sql/database_variables.hpp"
#include "try/services/sql/script_command.hpp"
#include "try/services/sql/sql_text.hpp"
#include "try/services/temporary_server.hpp"
#include "try/sql_or_shell.hpp"

namespace ackboard::trial {
namespace {

// Only the consumer can use these, except the port of a broker. A command that gets all of --env gets port 0.
constexpr std::array kConsumerPorts{"{port}", "{queue_port}", "{smtp_port}", "{smtps_port}"};

// "HOST" for DB_HOST and PGHOST, and "DB" for SHOP_DB_NAME.
std::string last_word_of(const std::string& name) {
  std::vector<std::string> words;
  boost::split(words, boost::to_upper_copy(name.substr(name.starts_with("PG") ? 2 : 0)),
               boost::is_any_of("_"));
  while (words.size() > 1 && is_among(words.back(), " NAME ID INDEX NUMBER ")) words.pop_back();
  return words.back();
}

bool is_login_variable(const std::string& name) {
  return is_among(last_word_of(name), " USER USERNAME PASSWORD PASS PWD ");
}

// These have paths, but configure the consumer's runtime.
bool is_runtime_variable(const std::string& name) {
  static const std::regex runtime(
      R"((LD|DYLD|LC|GEM|JAVA)_.*|(PYTHON|RUBY)[A-Z]+|NODE_(PATH|OPTIONS)|(CLASS)?PATH|HOME|TZ|LANG)");
  return std::regex_match(name, runtime);
}

// A URL, HOST:PORT, a path, a file's name, a connection string, or the placeholder of a store.
bool has_form_of_address(const std::string& value) {
  constexpr std::size_t kLongest = 1'000;
  static const std::regex address(
      R"(://|^[~.]*/|^\S*([:/]|\.[a-z]|\{\w+\})\S*$|(dbname|database|data source|search_path)=)",
      std::regex::icase);
  if (value.starts_with("{\"") || value.starts_with('[')) return boost::contains(value, "://");  // JSON
  std::error_code missing;
  return std::regex_search(value.substr(0, kLongest), address) ||
         std::filesystem::is_regular_file(value, missing);
}

// A mode such as RAILS_ENV selects the files that name the stores.
bool has_name_of_address(const std::string& name) {
  return is_among(
      last_word_of(name),
      " URL URI DSN CONNECTION HOST HOSTNAME PORT ADDR ADDRESS ENDPOINT SOCKET DB DBNAME DATABASE "
      "SCHEMA TABLE COLLECTION KEYSPACE BUCKET QUEUE STORE PREFIX NAMESPACE FILE FILENAME DIR "
      "FOLDER PATH ENV ");
}

// A container has host names and folders of its own.
bool is_only_for_container(const std::string& name, const std::string& value, const TrialOptions& options) {
  if (options.setting("start").empty() || boost::contains(value, "{")) return false;
  // A port belongs to its host. With the shell's host, it would name a third server.
  for (const auto& [other, other_value] : options.environment) {
    if (name.ends_with("PORT") && other == name.substr(0, name.size() - 4) + "HOST")
      return is_only_for_container(other, other_value, options);
  }
  const std::string host = last_word_of(name).starts_with("HOST") ? value : DatabaseAddress(value).host;
  if (host.empty()) return value.starts_with('/') && !is_there(std::filesystem::path(value).parent_path());
  return !is_loopback(host) && std::ranges::count(options.allowed_hosts, host) == 0;
}

bool is_only_for_consumer(const std::string& name, const std::string& value) {
  return is_runtime_variable(name) || boost::contains(value, "{provider}") ||
         std::ranges::any_of(kConsumerPorts, [&](const char* port) { return boost::contains(value, port); });
}

// Whether an entry of --env may say where a store is. An exported login stays, because it may have more
// rights than the consumer's.
bool locates_store(const std::string& name, const std::string& value, const Variables& exported,
                   const TrialOptions& options) {
  if (boost::contains(value, "{queue_port}") && !broker_variables(options).empty()) return true;
  if (is_only_for_consumer(name, value) || is_only_for_container(name, value, options)) return false;
  const auto old = exported.find(name);
  if (is_login_variable(name)) return old == exported.end();
  // A value such as "testing" selects a configuration, whatever its variable is called.
  return boost::istarts_with(value, "test") || has_name_of_address(name) || has_form_of_address(value) ||
         (old != exported.end() && has_form_of_address(old->second));
}

// The ports on which the consumer reaches a server's proxy, whatever its variables say.
std::set<std::string> fixed_ports_of(const std::string& server, int usual, const TrialOptions& options) {
  std::set<std::string> ports;
  if (!options.setting("isolate").empty()) ports.insert(std::to_string(usual));
  for (const auto& [name, port] : options.pairs("listen")) {
    if (name == server) ports.insert(port);
  }
  return ports;
}

// The URL keeps its login and its schema, which the consumer uses too.
std::string on_server_of(const DatabaseAddress& database, const std::string& url) {
  DatabaseAddress found(url);
  if (database_kind_of(found) != database_kind_of(database)) return url;
  if (!is_test_database(found.name) || !bypassing_parameter(found).empty())
    return address_like(url, database);
  found.host = database.host;
  found.port = database.port;
  return address_like(url, found);
}

// With --listen or --isolate, --env may spell out an address that only the consumer can use. For a command,
// it would lead to another server. `own` has the variables that Ackboard sets for the database.
void correct_database_addresses(Variables& given, const Variables& own, const DatabaseAddress& database,
                                const TrialOptions& options) {
  const int usual = known_kind_of(database).default_port;
  const std::set<std::string> ports = fixed_ports_of("database", usual, options);
  for (auto& [name, value] : given) {
    if (ports.empty() || boost::contains(value, "{database")) continue;
    const DatabaseAddress found(value);
    if (own.contains(name) ||
        (is_loopback(found.host) && ports.contains(std::to_string(found.port.value_or(usual)))))
      value = on_server_of(database, value);
    if (name.ends_with("PORT") && ports.contains(value)) value = std::to_string(database.port.value_or(0));
    if (own.contains(name) && (name.ends_with("HOST") || name.ends_with("PORT"))) value = own.at(name);
  }
}

void correct_proxied_addresses(Variables& given, const std::string& proxy, const Url& server,
                               const TrialOptions& options) {
  constexpr int kRedisPort = 6379;
  const int usual = names_redis(proxy, server) ? kRedisPort : server.port.value_or(0);
  const std::set<std::string> ports = fixed_ports_of(proxy, usual, options);
  const std::string port = std::to_string(server.port.value_or(0));
  for (auto& [name, value] : given) {
    if (ports.empty()) return;
    if (name.ends_with("PORT") && ports.contains(value)) value = port;
    if (name == variable_stem(proxy) + "_HOST") value = server.host;
    const Url url = proxied_url(value);
    if (!is_loopback(url.host) || !ports.contains(std::to_string(url.port.value_or(0)))) continue;
    value = (url.scheme.empty() ? "" : url.scheme + "://") + url.credentials + server.host;
    value.append(":").append(port).append(url.rest);
  }
}

}  // namespace

std::vector<std::pair<std::string, std::string>> script_environment(const TrialOptions& options,
                                                                    const DatabaseAddress& database,
                                                                    ScriptVariables scope) {
  Variables visible = given_variables({});
  Variables variables, given, placeholders{{"{host}", "127.0.0.1"}, {"{provider}", "http://127.0.0.1:0"}};
  for (const auto& [name, value] : options.environment) {
    if (scope == ScriptVariables::all_of_env || locates_store(name, value, visible, options))
      given[name] = value;
  }
  for (const auto& [name, value] : given) visible[name] = value;
  for (const char* const unused : kConsumerPorts) placeholders[unused] = "0";
  for (const auto& [name, address] : options.pairs("proxy")) {
    add_proxy_variables(name, proxied_url(address), variables, placeholders);
    correct_proxied_addresses(given, name, proxied_url(address), options);
  }
  for (const auto& [name, address] : broker_variables(options)) {
    variables.emplace(name, address);
    placeholders["{queue_port}"] = std::to_string(proxied_url(address).port.value_or(0));
  }
  variables.merge(redirected_variables(options, variables));
  if (const std::string emulator = options.setting("emulator"); !emulator.empty())
    add_aws_variables(variables, placeholders["{emulator}"] = emulator, options);
  if (const DatabaseKind* const kind = database_kind_of(database)) {
    Variables own = database_variables(database, options);
    correct_database_addresses(given, own, database, options);
    variables.merge(own);
    for (const auto& [name, value] : kind->session_variables(database, visible)) given[name] = value;
    placeholders["{database}"] = database.text_as_given();
    placeholders["{database_port}"] = std::to_string(database.port.value_or(0));
  }
  for (auto& [name, value] : given) {
    for (const auto& [placeholder, text] : placeholders) boost::replace_all(value, placeholder, text);
  }
  given.merge(variables);
  return {given.begin(), given.end()};
}

ScriptVariables script_scope(const TrialOptions& options) {
  return has_temporary_server(options) || !options.started_servers.empty() ? ScriptVariables::all_of_env
                                                                           : ScriptVariables::stores_only;
}

std::vector<std::pair<std::string, std::string>> live_script_environment(TrialOptions options,
                                                                         const std::string& own_broker,
                                                                         Loop& loop) {
  const ScriptVariables scope = script_scope(options);
  const auto proxies = options.pairs("proxy");
  const std::string direct = std::exchange(options.settings["proxy"], "");
  for (auto [name, address] : proxies) {
    if (options.started_servers.contains(name)) {
      const auto port = static_cast<std::uint16_t>(proxied_url(address).port.value());
      boost::replace_last(address, std::to_string(port), std::to_string(open_login_relay(loop, port)));
    }
    options.add_pair("proxy", name.append("=").append(address));
  }
  if (options.setting("broker").empty() && !own_broker.empty()) {
    options.settings["broker"] = own_broker;
    options.started_servers.emplace("--broker");
  } else if (options.setting("proxy") == direct) {
    return options.command_environment;
  }
  return script_environment(
      options, options.setting("database").empty() ? DatabaseAddress("") : checked_database(options, loop),
      scope);
}

std::vector<std::string> kept_variable_warnings(const TrialOptions& options) {
  if (has_temporary_server(options)) return {};
  std::vector<EffectCommand> commands = effect_commands(options);
  for (const char* const option : {"setup", "enqueue", "unfinished"})
    commands.push_back({option, "", options.setting(option)});
  const auto command = std::ranges::find_if(
      commands, [](const EffectCommand& each) { return !each.script.empty() && !is_plain_sql(each.script); });
  if (command == commands.end()) return {};
  const Variables exported = given_variables({});
  std::vector<std::string> warnings;
  for (const auto& [name, value] : options.environment) {
    if (!exported.contains(name) || exported.at(name) == value || is_login_variable(name) ||
        is_only_for_consumer(name, value) || locates_store(name, value, exported, options))
      continue;
    warnings.push_back(command->title() + " gets the variable " + name +
                       " from your shell, and not from --env. If it selects a store, set it in the command.");
  }
  return warnings;
}

std::string replaced_variables_advice(const TrialOptions& options) {
  const auto list = script_environment(options, database_of(options), ScriptVariables::stores_only);
  const Variables own(list.begin(), list.end());
  std::map<std::string, InheritedVariable> replaced;
  for (const InheritedVariable& each : inherited_variables(options)) {
    // PGOPTIONS is only extended, and only for commands.
    if (each.is_loaded && own.contains(each.name) && own.at(each.name) != each.value &&
        each.name != "PGOPTIONS")
      replaced.emplace(each.name, each);
  }
  if (replaced.empty()) return "";
  std::vector<std::string> titles, flags;
  for (const auto& [name, variable] : replaced) {
    titles.push_back(variable.title());
    flags.push_back("--env " + name + (variable.file.empty() ? "=\"$" + name + '"' : "=..."));
  }
  return " Ackboard replaced the inherited " + boost::join(titles, ", ") +
         " to reach the trial's stores. To keep one that names a second store, add " +
         boost::join(flags, " or ") + ". Your consumer and the commands can then write to that store.";
}

}  // namespace ackboard::trial
