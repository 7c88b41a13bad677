// A session of Ackboard's own with a PostgreSQL server.
#pragma once

#include "try/services/postgres/login.hpp"
#include "try/services/store_connection.hpp"

namespace ackboard::trial {

class PostgresClient {
 public:
  using Row = std::vector<std::optional<std::string_view>>;
  using RowHandler = std::function<void(const Row&)>;

  // The URL's host must be numeric when connect() is called.
  PostgresClient(Loop& loop, const Url& url, PostgresSettings settings)
      : url_(url), settings_(std::move(settings)), connection_(loop) {}

  // Clears the error, and logs in unless the session is open.
  Task<> connect();
  // Does nothing after an error. Call close() then.
  Task<> query(std::string sql, RowHandler on_row);
  void close() { connection_.close(); }

  [[nodiscard]] bool is_open() const { return connection_.is_open(); }
  [[nodiscard]] const std::string& error() const { return error_; }
  [[nodiscard]] const std::vector<std::string>& columns() const { return columns_; }  // of the current result

 private:
  const Url& url_;
  PostgresSettings settings_;
  StoreConnection connection_;
  std::vector<std::string> columns_;
  std::string error_;
};

}  // namespace ackboard::trial
