// Reads a file of SQL as a team keeps it, for every option that takes one.
#pragma once

#include <string>

namespace ackboard::trial {

class SqlFile {
 public:
  // `database` is the name of the trial's database.
  SqlFile(std::string path, const std::string& database);

  // Why the file cannot run, with its name and advice.
  [[nodiscard]] const std::string& error() const { return error_; }
  // The file itself, or a copy below `folder` if `sql` differs from its bytes.
  [[nodiscard]] std::string path_for_client(const std::string& folder) const;

  std::string sql;  // without down sections, and converted from UTF-16

 private:
  std::string path_, bytes_, error_;
};

}  // namespace ackboard::trial
