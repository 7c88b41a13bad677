// Reads every table of a MySQL database, in one read-only transaction on a session that stays open.
#pragma once

#include <expected>

#include "try/live/snapshot.hpp"
#include "try/services/mysql/mysql_response.hpp"
#include "try/services/store_connection.hpp"

namespace ackboard::trial::mysql {

class StoreReader {
 public:
  // The URL's host must be numeric when read() is called.
  StoreReader(Loop& loop, const Url& url) : url_(url), connection_(loop) {}

  Task<> read(Snapshot& snapshot);

 private:
  struct KnownTable {
    PlaceInfo info{};
    std::string columns{};  // follows SELECT
    std::string unread{};   // the reason
    std::shared_ptr<const Table> contents{};
  };
  using RowHandler = std::function<void(const Row&)>;

  // After a failure of the connection, these set error_ and do nothing more.
  Task<std::string> next_packet();
  Task<> log_in();
  // Fails with the server's error.
  Task<std::expected<void, std::string>> query(std::string sql, RowHandler on_row);
  Task<> run(std::string sql, RowHandler on_row);  // any error is a failure
  Task<> read_catalog();
  Task<> list_columns();
  // These two fail with the server's error. `part` is the expression for a row's part, and `rest` follows
  // FROM.
  Task<std::expected<void, std::string>> read_rows(std::string part, std::string columns, std::string rest,
                                                   TableWriter& writer);
  Task<std::expected<void, std::string>> read_changed_parts(std::string name, const KnownTable& table,
                                                            TableWriter& writer);
  Task<> read_table(std::string name, KnownTable& table);
  Task<> read_all();

  const Url& url_;
  StoreConnection connection_;
  Response response_;
  std::map<std::string, KnownTable> tables_;
  std::size_t bytes_ = 0;  // of the current snapshot
  std::string error_;
  std::shared_ptr<RowFile> row_file_ = std::make_shared<RowFile>();
};

}  // namespace ackboard::trial::mysql
