// What a session of PostgreSQL is doing, as its messages show. No wires here: a message in, a yes or no out.
//
// Source: the PostgreSQL manual, "Frontend/Backend Protocol". The server says of a plain INSERT, UPDATE or
// DELETE whether it changed a row, but not of one inside a function, a procedure or a WITH. These count as
// writes: a commit too many costs three faults, one too few is a window that nobody looks into.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace ackboard::trial {

// Of a text of SQL, which may have several statements.
struct Query {
  bool begins = false, commits = false, reads = false;
  bool writes = false;         // and the server will say how many rows
  bool writes_unseen = false;  // or may, and the server will not say so
};
Query read_query(std::string_view sql);
// The offsets of the statements that write after an earlier write in the same text was committed.
std::vector<std::size_t> writes_after_commit(std::string_view sql);
// The text with a question mark for each string and number, without comments, and on one line.
std::string without_values(std::string_view sql);
// Whether a DO block commits by itself.
bool commits_in_block(std::string_view sql);
// Makes the current time one day later in the statements that read or write rows.
std::string on_next_day(std::string_view sql);
// The numbers and UUIDs that a message may hold in binary form, as text.
std::string binary_ids_in(std::string_view bytes);

// Messages are given by their type and what follows their length.
class DatabaseSession {
 public:
  // What this message of the client lets the server run; mostly nothing.
  [[nodiscard]] std::string sql_of(char type, std::string_view body) const;
  // Whether this message of the client asks for a commit of something that was written.
  bool asks_for_commit(char type, std::string_view body);
  // Whether this message of the server tells that such a commit is done.
  bool tells_of_commit(char type, std::string_view body);

  [[nodiscard]] bool is_idle() const { return !is_open_; }  // no transaction is open
  // The server has said that the last transaction changed a row; else it only may have.
  [[nodiscard]] bool has_changed_rows() const { return has_changed_rows_; }
  // The text of its last query that may write.
  [[nodiscard]] const std::string& last_write() const { return last_write_; }

 private:
  bool run(const std::string& sql);

  std::map<std::string, std::string> prepared_;  // by name
  std::string last_write_;
  bool is_open_ = false;
  bool is_over_ = true;  // the next query is of another transaction
  bool has_changed_rows_ = false, has_written_unseen_ = false;
  bool is_writing_ = false;                                   // a write has not been answered yet
  bool has_asked_ = false;                                    // for its commit
  bool has_committed_ = false, writes_after_commit_ = false;  // the server has confirmed a COMMIT
  bool is_undone_ = false;  // the last that the server said was an error or a rollback
};

}  // namespace ackboard::trial
