#include "try/services/sql/script_command.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <regex>

#include "io/text/shell_words.hpp"
#include "io/text/unit_text.hpp"
#include "try/services/sql/database_kind.hpp"
#include "try/services/sql/migration_files.hpp"
#include "try/services/sql/sql_file.hpp"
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

SqlDialect dialect_of(const TrialOptions& options) {
  const DatabaseKind* const kind = database_kind_of(database_of(options));
  return kind == nullptr ? SqlDialect::psql : kind->dialect;
}

SqlFiles planned_files(const std::string& option, const std::string& list, const TrialOptions& options) {
  if (!is_list_of_sql_files(list)) return {};
  const auto scope = option == "migrate" ? ScriptVariables::all_of_env : script_scope(options);
  return sql_files_of(list, script_environment(options, database_of(options), scope));
}

// The sections come first, because their files give no sign of them.
std::vector<std::string> left_out_by(const EffectCommand& command, const TrialOptions& options) {
  std::vector<std::string> places;
  const auto add = [&](const ForwardSql& text, const std::string& name) {
    for (const std::size_t line : text.left_out)
      places.push_back(name + " from line " + std::to_string(line));
  };
  if (is_plain_sql(command.script))
    add(without_down_sections(command.script, dialect_of(options)), "its SQL");
  const SqlFiles files = planned_files(command.option, command.script, options);
  for (const std::string& path : files.paths) add(SqlFile(path, dialect_of(options)), path);
  places.insert(places.end(), files.left_out.begin(), files.left_out.end());
  return places;
}

// ${customer_id} is a variable of the shell.
std::string with_customer(std::string text, const Job& job) {
  for (const std::string form : {"id}", "number}", "uuid}", "objectid}"}) {
    const std::string name = "{customer_" + form;
    for (std::size_t at = text.find(name); at != text.npos; at = text.find(name, at + 1)) {
      if (at == 0 || text[at - 1] != '$')
        text.replace(at, name.size(), fill_template("{" + form, job.account == 0 ? job.id : job.account));
    }
  }
  return text;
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
    for (const std::string& path : sql_files_of(script, options.command_environment).paths) {
      const SqlFile file(path, kind->dialect);
      if (!file.error().empty()) return {"/bin/sh", "-c", R"(printf '%s\n' "$0" >&2; exit 1)", file.error()};
      words.push_back(file.path_for_client(folder));
    }
    return words;
  }
  const bool is_sql = kind != nullptr && is_plain_sql(script);
  return {
      "/bin/sh", "-c",
      is_sql ? kind->statement_command(database, without_down_sections(script, kind->dialect).sql) : script};
}

std::string setup_script(const TrialOptions& options, const Job& job, const std::string& folder) {
  const std::string script = fill_template(with_customer(options.setting("setup"), job), job.id);
  std::string list;
  bool is_filled = false;
  for (const std::string& path : sql_files_of(script, options.command_environment).paths) {
    SqlFile file(path, dialect_of(options));
    const std::string text = options.with_placeholders(with_plain_paths(file.sql));
    file.sql = fill_template(with_customer(text, job), job.id);
    is_filled = is_filled || file.sql != text;
    list += (list.empty() ? "@" : " @") + ackboard::shell_word(file.path_for_client(folder));
  }
  return is_filled ? list : script;
}

std::string sql_of_only_file(const std::string& script, const TrialOptions& options) {
  if (!is_list_of_sql_files(script)) return "";
  const std::vector<std::string> paths = sql_files_of(script, options.command_environment).paths;
  if (paths.size() != 1) return "";
  std::string sql = boost::trim_left_copy(SqlFile(paths.front(), dialect_of(options)).sql);
  while (sql.starts_with("--")) sql = boost::trim_left_copy(sql.substr(std::min(sql.find('\n'), sql.size())));
  return sql;
}

bool setup_names_customer(const TrialOptions& options) {
  std::string text = options.setting("setup");
  for (const std::string& path : sql_files_of(options.setting("setup"), options.command_environment).paths)
    text += SqlFile(path, dialect_of(options)).sql;
  return with_customer(text, Job()) != text;
}

std::vector<EffectCommand> sql_options(const TrialOptions& options) {
  std::vector<EffectCommand> commands = effect_commands(options);
  for (const char* const option : {"setup", "migrate", "unfinished"})
    commands.push_back({option, "", options.setting(option)});
  std::erase_if(commands, [](const EffectCommand& each) {
    return !is_plain_sql(each.script) && !is_list_of_sql_files(each.script);
  });
  return commands;
}

std::vector<std::string> planned_sql_files(const std::string& option, const std::string& list,
                                           const TrialOptions& options) {
  return planned_files(option, list, options).paths;
}

std::vector<std::string> down_migration_warnings(const TrialOptions& options) {
  std::vector<std::string> warnings;
  for (const EffectCommand& command : sql_options(options)) {
    for (const std::string& word : sql_file_words(command.script)) {
      if (planned_sql_files(command.option, "@" + word, options).empty())
        warnings.push_back("the pattern " + word + " of " + command.title() +
                           " matches only down migrations, which do not run. To run one, name its file.");
    }
    if (const std::vector<std::string> places = left_out_by(command, options); !places.empty())
      warnings.push_back(command.title() + " leaves out " + counted(places.size(), "down migration") + ": " +
                         boost::join(places, ", ") + ".");
  }
  return warnings;
}

}  // namespace ackboard::trial
