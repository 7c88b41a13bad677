#include "try/services/sql/sql_file.hpp"

#include <boost/algorithm/string.hpp>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "io/files/whole_file.hpp"
#include "io/text/encoding.hpp"
#include "try/process/view/view.hpp"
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

// Such a dump would fill a database of its own, which may be the original.
bool is_dump_with_create(const std::string& sql) {
  return boost::contains(sql, "\n\\connect ") && boost::contains(sql, " WITH TEMPLATE = template0 ");
}

}  // namespace

SqlFile::SqlFile(std::string path, SqlDialect dialect)
    : path_(std::move(path)),
      bytes_(read_whole_file(path_in_view(path_)).value_or("")),
      error_(archive_advice(path_)) {
  std::error_code missing;
  if (!is_there(path_in_view(path_))) error_ = "does not exist";
  if (std::filesystem::is_directory(path_, missing)) error_ = "has no .sql files, or cannot be read";
  if (error_.empty()) {
    // Bytes that are not UTF-8 are no error, because a dump can set its own encoding.
    static_cast<ForwardSql&>(*this) = without_down_sections(as_utf8(bytes_), dialect);
    if (is_dump_with_create(sql))
      error_ =
          "creates a database of its own, which the trial does not use. Run pg_dump without --create (-C)";
  }
  if (!error_.empty()) error_.insert(0, path_ + " ");
}

// A copy's path ends with that of the original, because the client names it in an error.
std::string SqlFile::path_for_client(const std::string& folder) const {
  if (sql == bytes_ || !error_.empty()) return path_;
  const std::filesystem::path copy =
      folder + "/sql" + std::filesystem::weakly_canonical(std::filesystem::absolute(path_)).string();
  std::filesystem::create_directories(copy.parent_path());
  const std::string text = with_includes_from(std::filesystem::absolute(path_).parent_path(), sql);
  if (!(std::ofstream(copy) << text << std::flush)) throw std::runtime_error("cannot write " + copy.string());
  return copy;
}

}  // namespace ackboard::trial
