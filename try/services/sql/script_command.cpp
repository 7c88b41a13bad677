#include "try/services/sql/script_command.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <regex>

#include "io/text/shell_words.hpp"
#include "try/services/aws/aws_variables.hpp"
#include "try/services/proxy/proxy_variables.hpp"
#include "try/services/sql/database.hpp"
#include "try/services/sql/database_variables.hpp"
#include "try/services/sql/migration_files.hpp"
#include "try/services/sql/sql_file.hpp"
#include "try/services/temporary_server.hpp"
#include "try/sql_or_shell.hpp"

namespace ackboard::trial {
namespace {

// In `doc #>> '{id}'`, the braces are a path of PostgreSQL. A space keeps its meaning, and hides it from the
// placeholders.
std::string with_plain_paths(const std::string& sql) {
  static const std::regex path(R"((#>>?|#-|jsonb_(?:set|insert)\([^,]{1,100},)(\s{0,20}'\{))",
                               std::regex::icase);
  return sql.find("'{") == sql.npos ? sql : std::regex_replace(sql, path, "$1$2 ");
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

bool has_fixed_database_port(const TrialOptions& options) {
  return !options.setting("isolate").empty() ||
         std::ranges::any_of(options.pairs("listen"),
                             [](const auto& each) { return each.first == "database"; });
}

// With --listen or --isolate, --env may spell out an address that only the consumer can use. For a script, it
// would lead to another server.
void correct_fixed_addresses(Variables& given, const Variables& own, const DatabaseAddress& database) {
  for (auto& [name, value] : given) {
    if (!own.contains(name) || boost::contains(value, "{database")) continue;
    value = on_server_of(database, value);
    if (name.ends_with("HOST") || name.ends_with("PORT")) value = own.at(name);
  }
}

}  // namespace

std::vector<std::string> script_command(const std::string& script, const TrialOptions& options,
                                        const std::string& folder) {
  const DatabaseAddress database = database_of(options);
  const DatabaseKind* const kind = database_kind_of(database);
  if (kind != nullptr && is_list_of_sql_files(script)) {
    const std::string client = kind->client_command(database) + kind->before_file;
    std::vector<std::string> words{"/bin/sh", "-c", "for file; do " + client + "\"$file\" || exit; done",
                                   "sh"};
    for (const std::string& path : sql_files_of(script, options.command_environment)) {
      const SqlFile file(path, database.name);
      if (!file.error().empty()) return {"/bin/sh", "-c", R"(printf '%s\n' "$0" >&2; exit 1)", file.error()};
      words.push_back(file.path_for_client(folder));
    }
    return words;
  }
  const bool is_sql = kind != nullptr && is_plain_sql(script);
  return {"/bin/sh", "-c",
          is_sql ? kind->statement_command(database, without_down_sections(script)) : script};
}

std::string setup_script(const TrialOptions& options, JobId id, const std::string& folder) {
  const std::string script = fill_template(options.setting("setup"), id);
  std::string list;
  bool is_filled = false;
  for (const std::string& path : sql_files_of(script, options.command_environment)) {
    SqlFile file(path, database_of(options).name);
    const std::string text = options.with_placeholders(with_plain_paths(file.sql));
    file.sql = fill_template(text, id);
    is_filled = is_filled || file.sql != text;
    list += (list.empty() ? "@" : " @") + ackboard::shell_word(file.path_for_client(folder));
  }
  return is_filled ? list : script;
}

std::vector<std::pair<std::string, std::string>> script_environment(const TrialOptions& options,
                                                                    const DatabaseAddress& database,
                                                                    ScriptVariables scope) {
  const bool gets_all = scope == ScriptVariables::with_env_and_proxies;
  Variables variables, given, placeholders{{"{host}", "127.0.0.1"}, {"{provider}", "http://127.0.0.1:0"}};
  for (const auto& [name, value] : options.environment) {
    if (gets_all || names_trial_database(name, value, options)) given[name] = value;
  }
  for (const char* const unused : {"{port}", "{queue_port}", "{smtp_port}", "{smtps_port}"})
    placeholders[unused] = "0";
  for (const auto& [name, address] : options.pairs("proxy"))
    add_proxy_variables(name, proxied_url(address), variables, placeholders);
  if (!gets_all) variables.clear();
  if (const std::string emulator = options.setting("emulator"); !emulator.empty())
    add_aws_variables(variables, placeholders["{emulator}"] = emulator, options);
  if (const DatabaseKind* const kind = database_kind_of(database)) {
    Variables own = database_variables(database, options);
    if (has_fixed_database_port(options)) correct_fixed_addresses(given, own, database);
    variables.merge(own);
    const Variables visible = gets_all ? given_variables(options) : given_variables({});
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

std::vector<std::string> planned_sql_files(const std::string& option, const std::string& list,
                                           const TrialOptions& options) {
  const bool gets_all = option == "migrate" || has_temporary_server(options);
  const auto scope = gets_all ? ScriptVariables::with_env_and_proxies : ScriptVariables::database_only;
  return sql_files_of(list, script_environment(options, database_of(options), scope));
}

std::vector<std::string> down_pattern_warnings(const TrialOptions& options) {
  std::vector<std::string> warnings;
  for (const char* const option : {"migrate", "setup"}) {
    for (const std::string& word : sql_file_words(options.setting(option))) {
      if (planned_sql_files(option, "@" + word, options).empty())
        warnings.push_back("the pattern " + word + " of --" + option +
                           " matches only down migrations, which do not run. To run one, name its file.");
    }
  }
  return warnings;
}

}  // namespace ackboard::trial
