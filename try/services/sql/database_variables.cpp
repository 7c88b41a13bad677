#include "try/services/sql/database_variables.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <cstdlib>
#include <sstream>

#include "io/text/percent_coding.hpp"
#include "try/process/env_files.hpp"
#include "try/services/proxy/proxy_variables.hpp"
#include "try/services/sql/database.hpp"
#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {
namespace {

constexpr std::string_view kUrlParts = " URL URI ", kHostParts = " HOST HOSTNAME ",
                           kNameParts = " NAME DATABASE DB ", kPortParts = " PORT TCP_PORT ",
                           kUserParts = " USER USERNAME ", kPasswordParts = " PASSWORD PASS PWD ";

// "HOST" for DB_HOST, and for PGHOST if the product is PostgreSQL. Empty for an unrelated variable.
std::string part_named_by(std::string_view variable, const DatabaseKind& kind) {
  std::vector<std::string_view> prefixes(kind.variable_prefixes.begin(), kind.variable_prefixes.end());
  for (const char* const general : {"DB_", "DATABASE_"}) prefixes.emplace_back(general);
  for (const std::string_view prefix : prefixes) {
    if (variable.starts_with(prefix)) return std::string(variable.substr(prefix.size()));
  }
  return "";
}

std::string value_of_part(const std::string& part, const DatabaseAddress& address) {
  if (is_among(part, kUrlParts)) return address.text();
  if (is_among(part, kHostParts)) return address.host;
  if (is_among(part, kNameParts)) return address.name;
  if (is_among(part, kPortParts)) return std::to_string(address.port.value_or(0));
  if (is_among(part, kUserParts)) return address.user;
  return is_among(part, kPasswordParts) ? address.password : "";
}

bool is_location_part(const std::string& part) {
  return is_among(part, kUrlParts) || is_among(part, kHostParts) || is_among(part, kPortParts) ||
         is_among(part, kNameParts);
}

// The result has no kind unless the value names a database.
DatabaseAddress database_in(const std::string& value) {
  DatabaseAddress address = address_with_keywords(value);
  if (address.name.empty() && !address.scheme.starts_with("mongodb")) address.scheme.clear();
  return address;
}

// "host:port/name", in one spelling for all the addresses of a database.
std::string location_of(DatabaseAddress address, const DatabaseKind& kind) {
  std::string host = address.parameters["host"], port = address.parameters["port"];
  if (host.empty()) host = boost::to_lower_copy(address.host);
  if (host.empty() || host.starts_with('/') || is_among(host, " 127.0.0.1 ::1 ")) host = "localhost";
  if (port.empty()) port = std::to_string(address.port.value_or(kind.default_port));
  return host + ":" + port + "/" + address.name;
}

// A standard variable such as DB_URL may name a second test database, but DATABASE_URL may not.
bool keeps_test_database(const InheritedVariable& variable, const DatabaseAddress& trial) {
  const std::string name = database_in(variable.value).name;
  return name != trial.name && is_test_database(name) &&
         std::ranges::count(known_kind_of(trial).variables, variable.name) == 0;
}

// The locations of the trial's database and of those that it replaces in the standard variables. An
// overridden DATABASE_URL counts, because it still shows what the DIRECT_URL next to it means. A file of
// another mode counts only if it is `file`.
std::set<std::string> replaced_locations(const DatabaseAddress& trial, const std::string& file,
                                         const TrialOptions& options) {
  const DatabaseKind& kind = known_kind_of(trial);
  std::vector<InheritedVariable> variables = env_file_variables(options, given_variables(options));
  for (const auto& [name, value] : given_variables({})) variables.push_back({name, value});
  std::set<std::string> locations{location_of(trial, kind)};
  std::map<std::string, DatabaseAddress> by_prefix;
  for (const InheritedVariable& each : variables) {
    const std::string part = part_named_by(each.name, kind);
    if (!is_location_part(part) || (!each.is_loaded && each.file != file)) continue;
    if (const DatabaseAddress found = database_in(each.value);
        database_kind_of(found) == &kind && !keeps_test_database(each, trial))
      locations.insert(location_of(found, kind));
    DatabaseAddress& parts =
        by_prefix.try_emplace(each.name.substr(0, each.name.size() - part.size()), "").first->second;
    if (is_among(part, kHostParts)) parts.host = each.value;
    if (is_among(part, kPortParts)) parts.parameters["port"] = each.value;
    if (is_among(part, kNameParts)) parts.name = each.value;
  }
  for (const auto& [prefix, parts] : by_prefix) locations.insert(location_of(parts, kind));
  return locations;
}

// Whether an inherited URL means the database that the trial replaces, and not a second one.
bool must_redirect(const InheritedVariable& variable, const DatabaseAddress& trial,
                   const TrialOptions& options) {
  const DatabaseKind& kind = known_kind_of(trial);
  const DatabaseAddress found = database_in(variable.value);
  if (database_kind_of(found) != &kind) return false;
  if (is_location_part(part_named_by(variable.name, kind))) return !keeps_test_database(variable, trial);
  return replaced_locations(trial, variable.file, options).contains(location_of(found, kind));
}

// Leaves out the variables that --proxy sets. A value in a file of another mode yields to one that is loaded.
std::vector<InheritedVariable> replaceable_variables(const TrialOptions& options) {
  Variables proxied, placeholders;
  for (const auto& [name, address] : options.pairs("proxy"))
    add_proxy_variables(name, proxied_url(address), proxied, placeholders);
  std::vector<InheritedVariable> variables = inherited_variables(options);
  std::set<std::string> loaded;
  for (const InheritedVariable& each : variables) {
    if (each.is_loaded) loaded.insert(each.name);
  }
  std::erase_if(variables, [&](const InheritedVariable& each) {
    return !is_exportable(each.name) || proxied.contains(each.name) ||
           (!each.is_loaded && loaded.contains(each.name));
  });
  return variables;
}

// A file's loader may expand ${NAME}, but only in the file's own value.
bool may_be_expanded(const InheritedVariable& variable) {
  return !variable.file.empty() && variable.value.find('$') != std::string::npos;
}

// Returns an empty string if the variable stays.
std::string redirected_url(const InheritedVariable& variable, const DatabaseAddress& address,
                           const TrialOptions& options) {
  const std::string& value = variable.value;
  DatabaseAddress found = database_in(value);
  const DatabaseKind* const kind = database_kind_of(address);
  DatabaseAddress trial = database_of(options);
  trial.name = address.name;  // the consumer of a copy uses the original's name
  if (!must_redirect(variable, trial, options)) return "";
  const bool is_same = found.name == address.name && !found.host.empty() && !may_be_expanded(variable) &&
                       bypassing_parameter(found).empty() &&
                       found.port.value_or(kind->default_port) == trial.port;
  if (!is_same) return address_like(value, address);
  // The variable keeps its login, which may have more rights.
  found.host = address.host;
  found.port = address.port;
  return address_like(value, found);
}

bool names_database(const InheritedVariable& variable, const DatabaseKind& kind) {
  const std::string part = part_named_by(variable.name, kind);
  return database_kind_of(database_in(variable.value)) == &kind || is_among(part, kUrlParts) ||
         is_among(part, kHostParts) || is_among(part, kNameParts) ||
         std::ranges::count(kind.bypassing_variables, variable.name) > 0;
}

}  // namespace

DatabaseAddress address_with_keywords(const std::string& value) {
  DatabaseAddress address(value);
  if (boost::contains(" " + value, " dbname=") && value.find('=') < value.find(' ')) {
    std::istringstream words(boost::erase_all_copy(value, "'"));
    for (std::string word; words >> word;)
      address.parameters[word.substr(0, word.find('='))] = word.substr(word.find('=') + 1);
    address.scheme = "postgres";
    address.name = address.parameters["dbname"];
  }
  return address;
}

std::string address_like(const std::string& value, const DatabaseAddress& address) {
  const DatabaseAddress model = database_in(value);
  DatabaseAddress result = address;
  if (database_kind_of(model) == database_kind_of(address) && !model.scheme.ends_with("+srv"))
    result.scheme = model.scheme;
  result.is_jdbc = model.is_jdbc;
  if (result.is_jdbc && !std::exchange(result.login, "").empty())
    result.query += (result.query.empty() ? "?user=" : "&user=") + percent_encoded(result.user) +
                    "&password=" + percent_encoded(result.password);
  return result.text_as_given();
}

Variables database_variables(const DatabaseAddress& address, const TrialOptions& options) {
  const DatabaseKind& kind = known_kind_of(address);
  Variables variables;
  const auto set = [&](std::string_view name, const std::string& value) {
    if (!value.empty()) variables[std::string(name)] = value;
  };
  for (const InheritedVariable& each : replaceable_variables(options)) {
    const std::string part = part_named_by(each.name, kind);
    const bool is_whole = is_among(part, kUrlParts) || !database_in(each.value).scheme.empty();
    set(each.name, is_whole ? redirected_url(each, address, options) : value_of_part(part, address));
    // With the host alone, a client would reach whichever server has the default port.
    if (!is_whole && is_among(part, kHostParts))
      set(each.name.substr(0, each.name.size() - part.size()) + "PORT", value_of_part("PORT", address));
  }
  for (const std::string_view name : kind.variables)
    set(name, value_of_part(part_named_by(name, kind), address));
  // An application may use an SQL database beside MongoDB.
  for (const InheritedVariable& each : inherited_variables(options)) {
    if (address.scheme == "mongodb" && each.is_loaded && each.name == "DATABASE_URL" &&
        boost::contains(each.value, ":") && !boost::contains(each.value, "mongodb"))
      variables.erase(each.name);
  }
  return variables;
}

std::string inherited_database(const TrialOptions& options) {
  for (const InheritedVariable& each : inherited_variables(options)) {
    const auto is_named = [&](const DatabaseKind* kind) { return names_database(each, *kind); };
    if (each.is_loaded && !each.value.empty() && std::ranges::any_of(database_kinds(), is_named))
      return each.title();
  }
  return "";
}

}  // namespace ackboard::trial
