// The messages that the PostgreSQL proxy writes or changes. This does no I/O.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace ackboard::trial {

std::uint32_t read_int32(std::string_view bytes);

struct PostgresMessage {
  char type = 0;  // the startup message has none
  std::string bytes;

  [[nodiscard]] std::string_view body() const { return std::string_view(bytes).substr(type == 0 ? 4 : 5); }
};

// The parameters of a Bind message. A null is empty.
std::vector<std::string> bound_values(const PostgresMessage& message);

// The body consists of zero-terminated strings.
PostgresMessage message_with(char type, std::initializer_list<std::string_view> texts);
// A Query or Parse message, with the database's clock one day ahead.
PostgresMessage with_shifted_clock(const PostgresMessage& message);
// A client's first message may have one of these codes instead of the protocol's version.
inline constexpr std::uint32_t kCancelRequest = 80877102, kWantsTls = 80877103, kWantsEncryption = 80877104;
// The database that a startup message asks for.
std::string requested_database(const std::string& startup);
// A startup message that asks for `replacement` instead of `name`. It is empty if the client wants another
// database.
std::string with_database_replaced(const std::string& startup, std::string_view name,
                                   std::string_view replacement);

// A transaction fails only if the server sees an error. So the proxy sends an invalid query, and replaces the
// resulting error with one that any query can meet. After a failed Parse, the server skips all until Sync.
class ErrorRewriter {
 public:
  static PostgresMessage failing_query(const PostgresMessage& query);
  // The server runs the statements in `before`, because the error is no syntax error.
  static PostgresMessage failing_after(const std::string& before);
  // Aborts an open transaction unnoticed, so that its COMMIT becomes a rollback.
  std::string failing_commit(const PostgresMessage& commit, bool was_idle);

  std::string rewrite(const PostgresMessage& response);

  bool reports_deadlock = false;  // for the next failing query, instead of a timeout

 private:
  enum class Awaited : std::uint8_t { nothing, last_error, error, readiness, rollback };
  Awaited awaited_ = Awaited::nothing;  // the server's next message about a commit that must fail
};

}  // namespace ackboard::trial
