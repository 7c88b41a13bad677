// Reads MySQL packets and their SQL. The byte 0xF0 separates payloads. One that follows a complete response
// is a command.
#include "tests/fuzz/wire/wire_harness.hpp"
#include "try/services/mysql/mysql_session.hpp"

namespace ackboard::trial {

void fuzz_wire(std::string_view bytes) {
  require_property(mysql::packet_size(bytes) <= bytes.size(), "a packet lies within the stream");
  require_property(mysql::plain_greeting(std::string(bytes)).size() == bytes.size(),
                   "a greeting keeps its size");
  const std::uint32_t capabilities = bytes.size() % 2 == 0 ? 0 : mysql::kDeprecateEof;
  mysql::Session session;
  mysql::Response response;
  while (!bytes.empty()) {
    const std::string payload(take_until(bytes, '\xF0'));
    if (!response.is_complete()) {
      if (const auto result = response.read(payload).result) session.tells_of_commit(*result);
    } else if (!payload.empty()) {
      const std::string sql = mysql::standard_sql(payload.substr(1));
      require_property(sql.size() + 1 == payload.size(), "standard SQL keeps every offset");
      session.asks_for_commit(sql);
      for (const SqlTokens& statement : statements_of(sql)) written_tables(statement);
      mysql::on_next_day(payload.substr(1));
      std::vector<std::uint8_t> types(payload.size() % 7);
      mysql::row_text(mysql::parameters_of(payload, types, capabilities != 0));
      response = mysql::Response(payload.front(), capabilities);
    }
  }
}

}  // namespace ackboard::trial
