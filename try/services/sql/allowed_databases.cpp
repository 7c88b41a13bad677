#include "try/services/sql/allowed_databases.hpp"

#include <boost/algorithm/string.hpp>
#include <expected>
#include <format>

#include "try/core/net/address.hpp"
#include "try/services/inherited/named_servers.hpp"
#include "try/services/sql/database.hpp"
#include "try/services/sql/database_kind.hpp"
#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {
namespace {

using VariableList = std::vector<std::pair<std::string, std::string>>;

ServerLocation server_of(const DatabaseAddress& address, const DatabaseAddress& own) {
  return {address.host, address.port.value_or(known_kind_of(own).default_port)};
}

// The URLs that name a database on the trial's server. The names are in lower case.
void add_named_databases(const VariableList& texts, const DatabaseAddress& own,
                         std::set<std::string>& names) {
  for (const auto& each : texts) {
    std::vector<std::string> words;
    for (const std::string& word : boost::split(words, each.second, boost::is_any_of(" \t\n'\";|()"))) {
      const DatabaseAddress found(word.substr(word.rfind('=', word.find(':')) + 1));
      if (database_kind_of(found) == database_kind_of(own) && server_of(found, own) == server_of(own, own))
        names.insert(boost::to_lower_copy(found.name));
    }
  }
}

std::set<std::string> databases_used_by(const SqlTokens& statement, SqlDialect dialect) {
  const bool is_mysql = dialect == SqlDialect::mysql;
  const std::string& verb = statement.front();
  const auto subject = std::find_if(statement.begin() + 1, statement.end(), [](const std::string& each) {
    return !is_among(each, " or replace temporary unique database schema table view index if not exists ");
  });
  const auto has = [&](const char* word) { return std::find(statement.begin(), subject, word) != subject; };
  if (subject == statement.end()) return {};
  const bool is_of_database = has("database") || (is_mysql && has("schema"));
  if ((is_of_database && (has("drop") || has("replace"))) || (is_mysql && verb == "use"))
    return {unquoted_name(*subject)};
  std::set<std::string> names;
  if (!is_mysql) return names;
  for (const TableName& name : written_tables(statement)) names.insert(name.schema);
  if (!is_among(verb, " alter create drop rename ") || !(has("table") || has("view") || has("index")))
    return names;
  // The tables that a definition changes come before its columns, its options and its query.
  for (auto each = subject;
       each != statement.end() && !is_among(*each, " ( as like select add modify change "); ++each) {
    if (*each == ".") names.insert(unquoted_name(each[-1]));
  }
  return names;
}

}  // namespace

DatabaseRule database_rule(const TrialOptions& options, const Caller& caller) {
  const std::string given = options.setting("database");
  const DatabaseAddress own = database_of(options);
  if (database_kind_of(own) == nullptr || is_temporary_database(given) ||
      options.started_servers.contains("--database"))
    return {};
  const std::string server = Url(own.text()).host + ":" + std::to_string(own.port.value_or(0));
  for (const std::string& each : options.allowed_hosts) {
    if (const Url url("://" + each); url.port ? ServerLocation(url.host, *url.port) == server_of(own, own)
                                              : is_loopback(each) && is_loopback(own.host))
      return {};
  }
  std::set<std::string> named{"", boost::to_lower_copy(own.name)};
  add_named_databases(caller.given, own, named);
  return [=, title = caller.title()](const std::string& name) -> std::expected<void, std::string> {
    if (is_test_database(name) || named.contains(boost::to_lower_copy(name))) return {};
    return std::unexpected(
        std::format("Ackboard denied {}'s use of the database {}, which does not look like a test database. "
                    "Make it use {}, which DATABASE_URL names. To let the trial use every database of that "
                    "server, add --allow-host {}",
                    title, name, own.name, server));
  };
}

std::expected<void, std::string> check_sql_databases(std::string_view sql, SqlDialect dialect,
                                                     const DatabaseRule& rule) {
  constexpr std::size_t kLongestHead = 200;
  for (const SqlTokens& statement : statements_of(sql, kLongestHead)) {
    for (const std::string& name : databases_used_by(statement, dialect)) {
      if (auto checked = rule(name); !checked) return checked;
    }
  }
  return {};
}

}  // namespace ackboard::trial
