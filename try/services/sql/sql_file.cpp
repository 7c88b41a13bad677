#include "try/services/sql/sql_file.hpp"

#include <boost/algorithm/string.hpp>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "io/files/whole_file.hpp"
#include "io/text/encoding.hpp"
#include "try/services/sql/migration_files.hpp"
#include "try/sql_or_shell.hpp"

namespace ackboard::trial {
namespace {

// psql resolves \ir from the folder of the running file, so a copy must name the original's folder. psql
// joins a quoted text and the word that follows it into one argument.
std::string with_includes_from(const std::filesystem::path& folder, const std::string& sql) {
  const std::string prefix =
      "'" + boost::replace_all_copy(boost::replace_all_copy(folder.string(), "\\", "\\\\"), "'", "''") + "'/";
  std::string result;
  std::istringstream lines(sql);
  for (std::string line; std::getline(lines, line);) {
    std::string command, path;
    std::istringstream(line) >> command >> path;
    const bool is_relative = path.find_first_not_of('\'') < path.find_first_of("/~");
    if ((command == "\\ir" || command == "\\include_relative") && is_relative)
      line.insert(line.find(path, line.find(command) + command.size()), prefix);
    result.append(line) += '\n';
  }
  return result;
}

// Other bytes stay, because a dump can set its own encoding, and can have binary values.
std::string sql_of_bytes(const std::string& bytes) {
  if (bytes.starts_with("\xEF\xBB\xBF")) return bytes.substr(3);
  const bool is_wide = bytes.starts_with("\xFF\xFE") || bytes.starts_with("\xFE\xFF") || bytes.find('\0') < 2;
  return is_wide ? as_utf8(bytes) : bytes;
}

// A dump that selects its own database would fill that one, which may be the original.
std::string other_database_advice(const std::string& sql, const std::string& database) {
  const auto has = [&](const std::string& text) { return sql.find(text) != std::string::npos; };
  if (has("\n\\connect ") && has(" WITH TEMPLATE = template0 "))
    return "creates a database of its own, which the trial does not use. Run pg_dump without --create (-C)";
  // mysqldump saves the session's settings in versioned comments, also with --skip-comments or --compact.
  const std::string use = "\nUSE `", own = use + database + "`";
  for (std::size_t at = has("/*!40101 SET ") ? sql.find(use) : sql.npos; at != sql.npos;
       at = sql.find(use, at + 1)) {
    if (sql.compare(at, own.size(), own) != 0)
      return "selects a database of its own, which the trial does not use. Run mysqldump without --databases";
  }
  return "";
}

}  // namespace

SqlFile::SqlFile(std::string path, const std::string& database)
    : path_(std::move(path)), bytes_(read_whole_file(path_).value_or("")), error_(archive_advice(path_)) {
  std::error_code missing;
  if (!is_there(path_)) error_ = "does not exist";
  if (std::filesystem::is_directory(path_, missing)) error_ = "has no .sql files, or cannot be read";
  if (error_.empty()) {
    sql = without_down_sections(sql_of_bytes(bytes_));
    error_ = other_database_advice(sql, database);
  }
  if (!error_.empty()) error_.insert(0, path_ + " ");
}

// A copy's path ends with that of the original, because the client names it in an error.
std::string SqlFile::path_for_client(const std::string& folder) const {
  if (sql == bytes_ || !error_.empty()) return path_;
  const std::filesystem::path copy = folder + "/sql" + std::filesystem::canonical(path_).string();
  std::filesystem::create_directories(copy.parent_path());
  const std::string text = with_includes_from(std::filesystem::absolute(path_).parent_path(), sql);
  if (!(std::ofstream(copy) << text << std::flush)) throw std::runtime_error("cannot write " + copy.string());
  return copy;
}

}  // namespace ackboard::trial
