#include "try/services/postgres/postgres_client.hpp"

#include <random>

#include "try/services/postgres/result_rows.hpp"

namespace ackboard::trial {
namespace {

constexpr const char* kNoServer = "the server did not respond, or sent a row of more than 16 MB";

std::string client_message(char type, const std::string& body) {
  return type + int32_bytes(body.size() + 4) + body;
}

}  // namespace

Task<> PostgresClient::connect() {
  error_.clear();
  if (is_open()) co_return;
  std::random_device random;
  const PostgresLogin login(url_,
                            std::to_string(random()) + std::to_string(random()) + std::to_string(random()));
  co_await connection_.open(url_.host, url_.port.value_or(5432));
  co_await connection_.send(login.startup_message(settings_));
  while (error_.empty()) {
    const std::string_view message = connection_.take(postgres_message_size(connection_.pending()));
    if (message.empty()) {
      const bool has_more = co_await connection_.receive();
      if (!has_more) error_ = kNoServer;
    } else if (message.front() == 'Z') {
      co_return;
    } else if (message.front() == 'E') {
      error_ = error_message(message.substr(5));
    } else if (message.front() == 'R') {
      const std::optional<std::string> reply = login.reply_to(message.substr(5));
      if (!reply) error_ = "the server asks for another authentication than a password";
      if (reply && !reply->empty()) co_await connection_.send(client_message('p', *reply));
    }
  }
}

Task<> PostgresClient::query(std::string sql, RowHandler on_row) {
  if (error_.empty()) co_await connection_.send(client_message('Q', sql + '\0'));
  while (error_.empty()) {
    const std::string_view message = connection_.take(postgres_message_size(connection_.pending()));
    if (message.empty()) {
      const bool has_more = co_await connection_.receive();
      if (!has_more) error_ = kNoServer;
      continue;
    }
    if (message.front() == 'Z') co_return;
    if (message.front() == 'E') error_ = error_message(message.substr(5));
    if (message.front() == 'T') columns_ = column_names(message.substr(5));
    if (message.front() == 'D' && on_row) on_row(column_values(message.substr(5)));
  }
}

}  // namespace ackboard::trial
