// Reads every table of a PostgreSQL database, in one read-only transaction on a session that stays open.
#pragma once

#include "try/live/snapshot.hpp"
#include "try/services/postgres/postgres_client.hpp"

namespace ackboard::trial {

class PostgresReader {
 public:
  // The URL's host must be numeric when read() is called.
  PostgresReader(Loop& loop, const Url& url)
      : client_(loop, url, {{"DateStyle", "ISO"}, {"TimeZone", "UTC"}}) {}

  Task<> read(Snapshot& snapshot);
  // Whether another server has the table's rows, which are not read. The name is in lower case.
  [[nodiscard]] bool is_foreign(const std::string& table) const { return foreign_tables_.contains(table); }

 private:
  struct KnownTable {
    std::string columns;  // follows SELECT
    std::string source;   // follows FROM
    PlaceInfo info;
    std::string unread{};   // the reason
    std::string version{};  // changes with each write
    std::shared_ptr<const Table> contents{};
    std::size_t bytes = 0;
  };
  using Row = PostgresClient::Row;
  using RowHandler = PostgresClient::RowHandler;

  Task<> read_catalog();
  Task<> find_changed_tables();
  Task<> read_table(KnownTable& table);
  Task<> read_all();

  PostgresClient client_;
  std::map<std::string, KnownTable> tables_;
  std::set<std::string> foreign_tables_;
  std::string catalog_version_;
};

}  // namespace ackboard::trial
