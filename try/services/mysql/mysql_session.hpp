// The transaction of one MySQL connection. This does no I/O.
//
// The text of a command predicts whether it commits. The status in each result says whether it did. Besides
// COMMIT, a BEGIN, `SET autocommit = 1`, LOCK TABLES and DDL commit the open transaction.
#pragma once

#include "try/services/mysql/mysql_response.hpp"
#include "try/services/sql/sql_session.hpp"

namespace ackboard::trial::mysql {

// The same text with standard quotes and without # comments. Every token keeps its offset.
std::string standard_sql(std::string sql, bool has_backslash_escapes = true);
// Makes the current time one day later in the statements that read or write rows.
std::string on_next_day(std::string sql);

class Session : public SqlSession {
 public:
  Session() { commits_each_statement_ = true; }

  // Takes the standard SQL of each command, which may be empty. Returns whether it asks to commit a write.
  bool asks_for_commit(const std::string& sql);
  // Takes each result of that command, and returns whether it confirms the commit of a write.
  bool tells_of_commit(const Result& result);

  [[nodiscard]] bool has_backslash_escapes() const { return has_backslash_escapes_; }

 private:
  enum class Verb : std::uint8_t {
    other,
    begin,
    commit,
    rollback,
    autocommit_off,
    autocommit_on,
    write,
    call,
    hidden_write
  };
  static Verb verb_of(const SqlTokens& words);
  [[nodiscard]] static bool ends_in_commit(Verb verb, bool autocommits);

  std::vector<Verb> verbs_;  // of the current command
  std::size_t answered_ = 0;
  bool is_dirty_ = false;  // the open transaction has, or may have, changed a row
  bool has_backslash_escapes_ = true;
};

}  // namespace ackboard::trial::mysql
