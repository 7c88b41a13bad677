#include "try/sql_or_shell.hpp"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <utility>

#include "io/files/whole_file.hpp"
#include "io/text/shell_words.hpp"
#include "io/text/spelling.hpp"
#include "try/process/processes.hpp"

namespace ackboard::trial {
namespace {

constexpr std::string_view kAlwaysSql = " select with insert replace update delete create call do begin ";
// These are also shell commands, which take flags: `truncate -s 0 log` and `set -e`.
constexpr std::string_view kSqlWithoutFlags = " truncate set ";
// The user may have a program of the same name.
constexpr std::string_view kSqlUnlessInstalled =
    " alter analyze checkpoint cluster comment commit copy deallocate declare discard drop execute explain "
    "grant "
    "lock merge notify prepare refresh reindex rename reset revoke rollback show start table use vacuum "
    "values ";

// Whether the first command has an argument such as -s, +e or --size.
bool has_shell_flag(std::string_view script) {
  std::istringstream words(std::string(script.substr(0, script.find_first_of(";\n'"))));
  for (std::string word; words >> word;) {
    const std::size_t name = word.find_first_not_of("-+");
    if (name > 0 && name < word.size() && std::isalpha(static_cast<unsigned char>(word[name])) != 0)
      return true;
  }
  return script.starts_with("set -- ");
}

bool is_installed_program(const std::string& name) {
  return std::ranges::any_of(program_folders(),
                             [&](const std::string& folder) { return is_there(folder + "/" + name); });
}

bool names_sql_files(const std::string& path) {
  std::error_code missing;
  if (lower_case(path).ends_with(".sql") || (path.size() > 1 && path.starts_with('@'))) return true;
  if (!std::filesystem::is_directory(path, missing)) return !archive_advice(path).empty();
  return path.find('/') != std::string::npos || (path != "." && !is_installed_program(path));
}

}  // namespace

std::string archive_advice(const std::string& file) {
  std::error_code missing;
  if (!std::filesystem::is_regular_file(file, missing)) return "";
  std::string start(8, '\0');
  std::ifstream(file, std::ios::binary).read(start.data(), std::ssize(start));
  if (start.starts_with("PGDMP") || start.starts_with("toc.dat"))
    return "is an archive of pg_dump, not SQL. Dump with --format=plain, or convert it: pg_restore "
           "--no-owner --file=schema.sql " +
           ackboard::shell_word(file);
  return start.starts_with("\x1F\x8B") ? "is compressed. Unpack it with gunzip" : "";
}

bool is_plain_sql(std::string_view script) {
  if (is_list_of_sql_files(script)) return false;  // such as "create tables.sql"
  script.remove_prefix(std::min(script.size(), script.find_first_not_of(" \t\r\n(")));
  if (script.starts_with("--") || script.starts_with("/*")) return true;
  const std::string first(script.substr(0, script.find_first_of(" \t\r\n;(*'\"$")));
  if (script.substr(first.size()).starts_with("()")) return false;  // a shell function
  const auto is_in = [&](std::string_view words) {
    return words.find(" " + lower_case(first) + " ") != std::string_view::npos;
  };
  return is_in(kAlwaysSql) || (is_in(kSqlWithoutFlags) && !has_shell_flag(script)) ||
         (is_in(kSqlUnlessInstalled) && !is_installed_program(first));
}

// A semicolon in a string also splits the script, which can only turn the result to false.
bool is_one_transaction(std::string_view script) {
  constexpr std::string_view kRowStatements = " select with insert update delete ";
  std::istringstream statements{std::string(script)};
  for (std::string statement; std::getline(statements >> std::ws, statement, ';');) {
    const std::string first = lower_case(statement.substr(0, statement.find_first_of(" \t\r\n")));
    if (kRowStatements.find(" " + first + " ") == std::string_view::npos) return false;
    // Before version 15, psql prints only the last result.
    if ((first == "select" || first == "with") && !(statements >> std::ws).eof()) return false;
  }
  return is_plain_sql(script);
}

std::vector<std::string> sql_file_words(std::string_view script) {
  if (const std::string path(script.substr(script.starts_with('@') ? 1 : 0));
      is_there(path) && names_sql_files(std::string(script)))
    return {ackboard::shell_word(path)};
  std::vector<std::string> words;
  std::string word, unquoted;
  char quote = 0;
  for (const char each : std::string(script) + " ") {
    const bool is_escaped = quote == 0 && word.ends_with('\\');
    const bool is_quote = !is_escaped && (each == quote || (quote == 0 && (each == '"' || each == '\'')));
    if (is_quote) quote = quote == 0 ? each : '\0';
    if (quote != '\'' && std::string_view(";|&<>\n").find(each) != std::string_view::npos) return {};
    if (quote != 0 || is_escaped || each != ' ') {
      word += each;
      if (!is_quote && each != '\\') unquoted += each;
    } else if (!word.empty()) {
      if (!names_sql_files(unquoted)) return {};
      if (std::exchange(unquoted, {}).starts_with('@')) word.erase(word.find('@'), 1);
      words.push_back(std::exchange(word, {}));
    }
  }
  if (quote != 0) words.clear();
  return words;
}

bool is_list_of_sql_files(std::string_view script) { return !sql_file_words(script).empty(); }

}  // namespace ackboard::trial
