// MySQL's packets and transactions, without a server.
#include "tests/support/catch.hpp"
#include "try/core/limits.hpp"
#include "try/services/mysql/mysql_session.hpp"

namespace ackboard::trial::mysql::mysql_test {

using namespace std::string_literals;

constexpr std::uint16_t kOpen = kInTransaction, kIdle = kAutocommit;

// "a" if the statement asks for a commit, and "t" if its result tells of one.
std::string commit_events(Session& session, const std::string& sql, std::uint64_t rows,
                          std::uint16_t status) {
  const bool asks = session.asks_for_commit(standard_sql(sql));
  return std::string(asks ? "a" : "") + (session.tells_of_commit({rows, false, status}) ? "t" : "");
}

TEST_CASE("with autocommit, each MySQL write that changes a row is a commit") {
  Session session;
  CHECK(commit_events(session, "replace into seen values (1)", 1, kIdle) == "at");
  CHECK(commit_events(session, "insert ignore into seen values (1)", 0, kIdle) == "a");
  CHECK(commit_events(session, "select replace(a, 'b', 'c') from seen", 0, kIdle).empty());
  CHECK(writes_after_commit("insert into a values (1);insert into b values (1)", true).size() == 1);
  CHECK(writes_after_commit("begin;insert into a values (1);insert into b values (1)", true).empty());
}

TEST_CASE("MySQL commits implicitly, but not after a rollback or a deadlock") {
  for (const char* const end : {"COMMIT", "start transaction", "SET @@autocommit=1", "lock tables a write"}) {
    INFO(end);
    Session session;
    CHECK(commit_events(session, "SET AUTOCOMMIT = 0", 0, 0).empty());
    CHECK(commit_events(session, "update `a` set n = 1", 1, kOpen).empty());
    CHECK(commit_events(session, "rollback to savepoint s", 0, kOpen).empty());
    CHECK(commit_events(session, end, 0, kIdle) == "at");
    CHECK(session.writes() == std::vector{"update a"s});
  }
  Session session;
  commit_events(session, "begin", 0, kOpen | kAutocommit);
  commit_events(session, "delete from a", 1, kOpen | kAutocommit);
  CHECK(commit_events(session, "rollback", 0, kIdle).empty());
  commit_events(session, "begin", 0, kOpen | kAutocommit);
  commit_events(session, "delete from a", 1, kOpen | kAutocommit);
  CHECK_FALSE(session.tells_of_commit({.error_code = kDeadlock}));
  CHECK(commit_events(session, "commit", 0, kIdle).empty());
}

TEST_CASE("no value of a MySQL string is shown or taken for SQL") {
  const std::string sql = standard_sql(R"(update `a` set b = "it's; commit", c = 'x\'; commit \\' # commit)");
  CHECK(without_values(sql) == R"(update "a" set b = ?, c = ?)");
  CHECK_FALSE(read_query(sql).commits);
  CHECK(on_next_day("select NOW(6), 'now()', t.now, current_date") ==
        "select (NOW(6) + interval 1 day), 'now()', t.now, (current_date + interval 1 day)");
}

TEST_CASE("a MySQL result ends with or without EOF packets") {
  const std::string column = "\3def\0\0\0\2id\0\x0c\x2d\0\0\0\0\0\xfd\0\0\0\0\0"s;
  for (const std::uint32_t capabilities : {0U, kDeprecateEof}) {
    const std::string end = capabilities == 0 ? "\xfe\0\0\2\0"s : "\xfe\0\0\2\0\0\0"s;
    Response response(kQuery, capabilities);
    response.read("\1");
    response.read(column);
    if (capabilities == 0) response.read(end);
    CHECK(response.read("\3abc").row == Row{"abc"s});
    CHECK_FALSE(response.is_complete());
    CHECK(response.read(end).result.value_or(Result{}).rows == 1);
    CHECK(response.is_complete());
  }
  CHECK_THROWS_AS(packet_size("\xff\xff\xff\0"s), LimitExceeded);
}

TEST_CASE("the parameters of a prepared MySQL statement keep their types") {
  const std::string head = kExecute + std::string(9, '\0') + "\2";  // the second parameter is null
  std::vector<std::uint8_t> types(3);
  const std::string values = little_endian(123'456'789, 8) + "\2ok";
  CHECK(row_text(parameters_of(head + "\1\x08\0\x06\0\xfd\0"s + values, types, false)) == "123456789 ok ");
  CHECK(row_text(parameters_of(head + '\0' + values, types, false)) == "123456789 ok ");
}

}  // namespace ackboard::trial::mysql::mysql_test
