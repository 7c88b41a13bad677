// What a session of PostgreSQL is doing, as its messages show. No wires here: a message in, a yes or no out.
//
// Source: the PostgreSQL manual, "Frontend/Backend Protocol". The server says of a plain INSERT, UPDATE or
// DELETE whether it changed a row, but not of one inside a function, a procedure or a WITH. These count as
// writes: a commit too many costs three faults, one too few is a window that nobody looks into.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "try/services/sql/sql_session.hpp"

namespace ackboard::trial {

// Makes the current time one day later in the statements that read or write rows.
std::string on_next_day(std::string_view sql);
// The numbers and UUIDs that a message may hold in binary form, as text.
std::string binary_ids_in(std::string_view bytes);

// Messages are given by their type and what follows their length.
class DatabaseSession : public SqlSession {
 public:
  // What this message of the client lets the server run; mostly nothing.
  [[nodiscard]] std::string sql_of(char type, std::string_view body) const;
  // Whether this message of the client asks for a commit of something that was written.
  bool asks_for_commit(char type, std::string_view body);
  // Whether this message of the server tells that such a commit is done.
  bool tells_of_commit(char type, std::string_view body);

  // Whether the latest statement has failed or rolled back.
  [[nodiscard]] bool is_undone() const { return is_undone_; }

 private:
  bool run(const std::string& sql);

  std::map<std::string, std::string> prepared_;  // by name
  bool is_over_ = true;                          // the next query is of another transaction
  bool has_written_unseen_ = false;
  bool is_writing_ = false;                                   // a write has not been answered yet
  bool has_asked_ = false;                                    // for its commit
  bool has_committed_ = false, writes_after_commit_ = false;  // the server has confirmed a COMMIT
  bool is_undone_ = false;  // the last that the server said was an error or a rollback
};

}  // namespace ackboard::trial
