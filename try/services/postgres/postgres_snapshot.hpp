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
    std::string rows{};  // their number
    bool is_stale = true, has_many_rows = false;
  };
  using Row = PostgresClient::Row;
  using RowHandler = PostgresClient::RowHandler;

  // Returns false if no transaction has ended since the last snapshot.
  Task<bool> begin_snapshot();
  Task<> read_catalog();
  // The large tables that no transaction has written since `oldest`, which the last snapshot did not see.
  Task<std::set<const KnownTable*>> untouched_tables(std::uint32_t oldest);
  Task<> find_changed_tables(std::uint32_t oldest);
  // Returns the condition for the rows that `writer` still needs.
  Task<std::string> keep_unchanged_pages(const KnownTable& table, TableWriter& writer);
  Task<> read_table(KnownTable& table);
  Task<> read_all();

  PostgresClient client_;
  std::map<std::string, KnownTable> tables_;
  std::set<std::string> foreign_tables_;
  std::string catalog_version_, visible_transactions_;
  std::shared_ptr<RowFile> row_file_ = std::make_shared<RowFile>();
};

}  // namespace ackboard::trial
