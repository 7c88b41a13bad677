// Reads every table of a PostgreSQL database, in one read-only transaction on a session that stays open.
#pragma once

#include "try/services/snapshot.hpp"
#include "try/services/store_connection.hpp"

namespace ackboard::trial {

class PostgresReader {
 public:
  // The URL's host must be numeric when read() is called.
  PostgresReader(Loop& loop, const Url& url) : url_(url), connection_(loop) {}

  Task<> read(Snapshot& snapshot);

 private:
  struct KnownTable {
    std::string source;  // follows FROM
    PlaceInfo info;
    std::string unread{};   // the reason
    std::string version{};  // changes with each write
    std::shared_ptr<const Table> contents{};
    std::size_t bytes = 0;
  };
  using Row = std::vector<std::optional<std::string_view>>;
  using RowHandler = std::function<void(const Row&)>;

  // After a failure, these set error_ and do nothing more.
  Task<> log_in();
  Task<> query(std::string sql, RowHandler on_row);
  Task<> read_catalog();
  Task<> find_changed_tables();
  Task<> read_table(KnownTable& table);
  Task<> read_all();

  const Url& url_;
  StoreConnection connection_;
  std::vector<std::string> columns_;  // of the current result
  std::map<std::string, KnownTable> tables_;
  std::string catalog_version_, error_;
};

}  // namespace ackboard::trial
