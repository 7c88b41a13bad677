#include "try/services/sql/other_database.hpp"

#include <array>
#include <boost/algorithm/string.hpp>
#include <cstdlib>
#include <expected>
#include <filesystem>
#include <format>

#include "io/files/whole_file.hpp"
#include "io/text/spelling.hpp"
#include "try/process/view/view.hpp"
#include "try/services/sql/database_kind.hpp"
#include "try/services/sql/down_sections.hpp"
#include "try/services/sql/script_command.hpp"
#include "try/services/sql/sql_file.hpp"
#include "try/services/sql/sql_text.hpp"
#include "try/sql_or_shell.hpp"

namespace ackboard::trial {
namespace {

class DatabaseGuard {
 public:
  DatabaseGuard(std::string database, SqlDialect dialect, bool is_temporary)
      : database_(std::move(database)), dialect_(dialect), is_temporary_(is_temporary) {}

  // `folder` is the one from which \ir finds its files.
  void check(const std::string& sql, const std::string& title, const std::filesystem::path& folder) {
    std::vector<std::filesystem::path> included;
    read_script(sql, dialect_, [&](const ScriptPart& part) {
      if (!error_.empty() || part.words.empty()) return;
      const bool is_command = part.kind == ScriptPart::Kind::command;
      const auto checked = is_command ? check_switch(part.words) : check_drop(part.words);
      if (!checked) error_ = std::format("line {} of {} {}", part.line, title, checked.error());
      if (is_command && part.words.size() > 1) included.push_back(file_in(part.words, folder));
    });
    for (const std::filesystem::path& file : included) {
      std::error_code missing;
      if (std::filesystem::is_regular_file(path_in_view(file), missing) &&
          seen_.insert(std::filesystem::weakly_canonical(std::filesystem::absolute(file), missing)).second)
        check(read_whole_file(path_in_view(file)).value_or(""), file.lexically_normal(), file.parent_path());
    }
  }

  [[nodiscard]] const std::string& error() const { return error_; }

 private:
  [[nodiscard]] std::string name_of(const std::vector<std::string>& command) const {
    const std::string& name = command.front();
    return dialect_ == SqlDialect::mysql && !name.starts_with('\\') ? lower_case(name) : name;
  }

  // Empty unless the command includes a file.
  [[nodiscard]] std::filesystem::path file_in(const std::vector<std::string>& command,
                                              const std::filesystem::path& folder) const {
    const std::string name = name_of(command);
    const char* const home = std::getenv("HOME");
    std::string path = command[1];
    if (dialect_ == SqlDialect::mysql)
      path = boost::join(std::vector(command.begin() + 1, command.end()), " ");
    if (path.starts_with("~/") && home != nullptr) path.replace(0, 1, home);
    if (is_among(name, R"( \ir \include_relative )")) return folder / path;
    return is_among(name, R"( \i \include \. source )") ? path : "";
  }

  // The arguments of \connect are a database, a user, a host and a port, and "-" keeps one. Those of MySQL's
  // CONNECT are a database and a host.
  [[nodiscard]] bool stays(std::vector<std::string> words) const {
    if (is_among(name_of(words), R"( use \u )")) return words.size() > 1 && words[1] == database_;
    if (dialect_ == SqlDialect::mysql)
      return words.size() < 2 || (words.size() == 2 && words[1] == database_);
    const bool keeps_server = std::erase(words, "-reuse-previous=on") > 0;
    if (words.size() < 2) return true;
    const std::string& name = words[1];
    if (words.size() > 3 && std::count(words.begin() + 3, words.end(), "-") < std::ssize(words) - 3)
      return false;
    if (is_temporary_)
      return std::ranges::none_of(std::array{"://", "host", "port", "service"}, [&](const char* part) {
        return boost::contains(name, part) && name.find_first_of(":=") != name.npos;
      });
    return name == database_ || name == "-" || name == ":DBNAME" ||
           (keeps_server && boost::erase_all_copy(name, "'") == "dbname=" + database_);
  }

  // The command itself is not quoted, because it may have a password.
  [[nodiscard]] std::expected<void, std::string> check_switch(const std::vector<std::string>& command) const {
    const bool is_mysql = dialect_ == SqlDialect::mysql;
    const std::string name = name_of(command);
    if (!is_among(name, is_mysql ? R"( use \u connect \r )" : R"( \c \connect )") || stays(command))
      return {};
    return std::unexpected(std::format(
        "leaves the trial's database {} with {}, and could change another one. Remove that command{}",
        database_, command.front(), is_mysql ? ". For a dump, run mysqldump without --databases" : ""));
  }

  [[nodiscard]] std::expected<void, std::string> check_drop(const std::vector<std::string>& words) const {
    const auto is_at = [&](std::size_t at, const char* word) {
      return at < words.size() && boost::iequals(words[at], word);
    };
    const std::size_t noun = is_at(0, "drop") ? 1 : is_at(0, "create") && is_at(2, "replace") ? 3 : 0;
    if (is_temporary_ || noun == 0 ||
        !(is_at(noun, "database") || (dialect_ == SqlDialect::mysql && is_at(noun, "schema"))))
      return {};
    const std::size_t at = noun + (is_at(noun + 1, "if") ? 3 : 1);
    if (at >= words.size() || words[at] == database_ || is_test_database(words[at])) return {};
    return std::unexpected("drops the database " + words[at] +
                           ", which is not the trial's. Remove that statement");
  }

  std::string database_, error_;
  SqlDialect dialect_;
  bool is_temporary_;
  std::set<std::filesystem::path> seen_;
};

}  // namespace

std::expected<void, std::string> check_other_databases(const TrialOptions& options, bool is_temporary) {
  const DatabaseAddress database = database_of(options);
  const DatabaseKind* const kind = database_kind_of(database);
  if (kind == nullptr) return {};
  DatabaseGuard guard(database.name, kind->dialect, is_temporary);
  for (const EffectCommand& command : sql_options(options)) {
    if (is_plain_sql(command.script))
      guard.check(without_down_sections(command.script, kind->dialect).sql, command.title(), "");
    for (const std::string& path : planned_sql_files(command.option, command.script, options)) {
      if (!guard.error().empty()) break;
      const SqlFile file(path, kind->dialect);
      guard.check(file.sql, path, std::filesystem::path(path).parent_path());
      if (!guard.error().empty() && !file.error().empty()) return std::unexpected(file.error());
    }
  }
  if (guard.error().empty()) return {};
  return std::unexpected(guard.error());
}

}  // namespace ackboard::trial
