// Reads a file of SQL as a team keeps it, for every option that takes one.
#pragma once

#include "try/services/sql/down_sections.hpp"

namespace ackboard::trial {

// The SQL is converted from UTF-16.
class SqlFile : public ForwardSql {
 public:
  SqlFile(std::string path, SqlDialect dialect);

  // Why the file cannot run, with its name and advice.
  [[nodiscard]] const std::string& error() const { return error_; }
  // The file itself, or a copy below `folder` if `sql` differs from its bytes.
  [[nodiscard]] std::string path_for_client(const std::string& folder) const;

 private:
  std::string path_, bytes_, error_;
};

}  // namespace ackboard::trial
