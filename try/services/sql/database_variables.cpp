#include "try/services/sql/database_variables.hpp"

#include <algorithm>

#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {
namespace {

constexpr std::string_view kJdbc = "jdbc:";
constexpr std::string_view kUrlParts = " URL URI ", kHostParts = " HOST HOSTNAME ",
                           kNameParts = " NAME DATABASE DB ";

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
  if (is_among(part, " PORT TCP_PORT ")) return std::to_string(address.port.value_or(0));
  if (is_among(part, " USER USERNAME ")) return address.user;
  return is_among(part, " PASSWORD PASS PWD ") ? address.password : "";
}

// Reads a URL, also JDBC's, or the name in libpq's "host=... dbname=...". The result has no kind unless the
// value names a database.
DatabaseAddress database_in(const std::string& value) {
  constexpr std::string_view kKeyword = " dbname=";
  const std::string words = " " + value;
  DatabaseAddress address(value.substr(value.starts_with(kJdbc) ? kJdbc.size() : 0));
  if (const std::size_t at = words.find(kKeyword);
      at != std::string::npos && value.find('=') < value.find(' ')) {
    const std::size_t start = at + kKeyword.size();
    address.scheme = "postgres";
    address.name = words.substr(start, words.find(' ', start) - start);
  }
  if (address.name.empty()) address.scheme.clear();
  return address;
}

bool is_second_test_database(const DatabaseAddress& found, const DatabaseAddress& address) {
  return found.name != address.name && is_test_database(found.name);
}

// A file's loader may expand ${NAME}, but only in the file's own value.
bool may_be_expanded(const InheritedVariable& variable) {
  return !variable.file.empty() && variable.value.find('$') != std::string::npos;
}

// Returns an empty string if the variable may stay, as that of a second test database does.
std::string redirected_url(const InheritedVariable& variable, const DatabaseAddress& address,
                           const TrialOptions& options) {
  const std::string& value = variable.value;
  DatabaseAddress found = database_in(value);
  const DatabaseKind* const kind = database_kind_of(address);
  // Migration tools empty their shadow database, so it must never be the trial's.
  const bool is_shadow = variable.name.find("SHADOW") != std::string::npos;
  if (database_kind_of(found) != kind || is_shadow || is_second_test_database(found, address)) return "";
  const bool is_same = found.name == address.name && !found.host.empty() && !may_be_expanded(variable) &&
                       bypassing_parameter(found).empty() &&
                       found.port.value_or(kind->default_port) == database_of(options).port;
  if (!is_same) return address_like(value, address);
  // The variable keeps its login, which may have more rights.
  found.host = address.host;
  found.port = address.port;
  return address_like(value, found);
}

// The new value of a variable in .env.production would also replace the value in a file that the consumer
// loads. Returns that value if it names a second test database, and otherwise an empty string.
std::string loaded_test_url(const std::string& name, const std::vector<InheritedVariable>& inherited,
                            const DatabaseAddress& address) {
  std::string url;
  for (const InheritedVariable& each : inherited) {
    if (each.name != name || !each.is_loaded) continue;
    if (may_be_expanded(each) || !is_second_test_database(database_in(each.value), address)) return "";
    url = each.value;
  }
  return url;
}

bool names_database(const InheritedVariable& variable, const DatabaseKind& kind) {
  const std::string part = part_named_by(variable.name, kind);
  return database_kind_of(database_in(variable.value)) == &kind || is_among(part, kUrlParts) ||
         is_among(part, kHostParts) || is_among(part, kNameParts) ||
         std::ranges::count(kind.bypassing_variables, variable.name) > 0;
}

}  // namespace

std::string address_like(const std::string& value, const DatabaseAddress& address) {
  const DatabaseAddress model = database_in(value);
  DatabaseAddress result = address;
  if (database_kind_of(model) == database_kind_of(address)) result.scheme = model.scheme;
  if (!value.starts_with(kJdbc)) return result.text();
  if (!std::exchange(result.login, "").empty())
    result.query += (result.query.empty() ? "?user=" : "&user=") + as_url_part(result.user) +
                    "&password=" + as_url_part(result.password);
  return std::string(kJdbc) + result.text();
}

Variables database_variables(const DatabaseAddress& address, const TrialOptions& options) {
  const DatabaseKind& kind = *database_kind_of(address);
  Variables variables;
  const auto set = [&](std::string_view name, const std::string& value) {
    if (!value.empty()) variables[std::string(name)] = value;
  };
  const std::vector<InheritedVariable> inherited = inherited_variables(options);
  for (const InheritedVariable& each : inherited) {
    if (!is_exportable(each.name)) continue;
    const std::string part = part_named_by(each.name, kind);
    const bool is_whole = is_among(part, kUrlParts) || !database_in(each.value).scheme.empty();
    set(each.name, is_whole ? redirected_url(each, address, options) : value_of_part(part, address));
    if (variables.contains(each.name)) set(each.name, loaded_test_url(each.name, inherited, address));
    // With the host alone, a client would reach whichever server has the default port.
    if (!is_whole && is_among(part, kHostParts))
      set(each.name.substr(0, each.name.size() - part.size()) + "PORT", value_of_part("PORT", address));
  }
  for (const std::string_view name : kind.variables)
    set(name, value_of_part(part_named_by(name, kind), address));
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
