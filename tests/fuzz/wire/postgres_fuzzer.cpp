// Reads PostgreSQL messages and their SQL. The byte 0xFF separates messages, each of which starts with its
// type.
#include "tests/fuzz/wire/wire_harness.hpp"
#include "try/services/postgres/database_session.hpp"
#include "try/services/postgres/postgres_messages.hpp"
#include "try/services/postgres/result_rows.hpp"

namespace ackboard::trial {
namespace {

void check_sql(const std::string& sql) {
  commits_in_block(statements_of(sql));
  for (const SqlTokens& statement : statements_of(sql)) unlocked_tables(statement, true);
  on_next_day(sql);
  statement_summary(sql);
  statement_name(sql);
  for (const std::size_t offset : writes_after_commit(sql))
    require_property(offset < sql.size(), "a statement starts within its query");
}

}  // namespace

void fuzz_wire(std::string_view bytes) {
  require_property(postgres_message_size(bytes) <= bytes.size(), "a message lies within the stream");
  DatabaseSession session;
  while (!bytes.empty()) {
    const std::string_view message = take_until(bytes, '\xFF');
    if (message.empty()) continue;
    const std::string_view body = message.substr(1);
    check_sql(session.sql_of(message.front(), body));
    session.asks_for_commit(message.front(), body);
    session.tells_of_commit(message.front(), body);
    const PostgresMessage shifted =
        with_shifted_clock(message_with(message.front() == 'P' ? 'P' : 'Q', {body}));
    require_property(read_int32(shifted.bytes.substr(1)) + 1 == shifted.bytes.size(),
                     "a changed query has its new size");
    binary_ids_in(body);
    column_names(body);
    column_values(body);
    error_message(body);
  }
}

}  // namespace ackboard::trial
