// The transaction of one database connection. Each protocol derives a class that follows its messages.
#pragma once

#include <algorithm>

#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {

class SqlSession {
 public:
  [[nodiscard]] bool is_idle() const { return !is_open_; }  // no transaction is open
  // Without autocommit, a statement opens a transaction if none is open.
  [[nodiscard]] bool autocommits() const { return autocommits_; }
  [[nodiscard]] bool commits_next_write() const { return !is_open_ && autocommits_; }
  // Whether each statement of the next query string is a transaction. In PostgreSQL, the whole string is one.
  [[nodiscard]] bool commits_each_statement() const {
    return commits_each_statement_ && commits_next_write();
  }
  // Whether the server has reported that the last transaction changed a row. Otherwise it only may have.
  [[nodiscard]] bool has_changed_rows() const { return has_changed_rows_; }
  // The text of the last query that may write.
  [[nodiscard]] const std::string& last_write() const { return last_write_; }
  // The distinct writes of the last transaction, as statement_name() gives them.
  [[nodiscard]] const std::vector<std::string>& writes() const { return writes_; }

 protected:
  void record_write(const std::string& sql) {
    constexpr std::size_t kMostWrites = 8;
    last_write_ = sql;
    const std::string name = statement_name(sql);
    if (writes_.size() < kMostWrites && std::ranges::count(writes_, name) == 0) writes_.push_back(name);
  }

  std::string last_write_;
  std::vector<std::string> writes_;
  bool is_open_ = false, has_changed_rows_ = false, autocommits_ = true, commits_each_statement_ = false;
};

}  // namespace ackboard::trial
