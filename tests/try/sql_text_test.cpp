// What `try` reads in SQL, and its hints about missing data.
#include "try/services/sql/sql_text.hpp"

#include "tests/support/catch.hpp"
#include "try/services/sql/sql_transcript.hpp"
#include "try/sql_or_shell.hpp"

namespace ackboard::trial::sql_text_test {

TEST_CASE("a list of .sql files is told from SQL and from shell commands") {
  for (const char* const files : {"schema.sql", "db/*.sql  seed.SQL", "'my schema.sql' \"a b.sql\""})
    CHECK(is_list_of_sql_files(files));
  for (const char* const other :
       {"", "psql -f a.sql", "./load.sh a.sql", "a.sql; b.sql", "select 1", "'a.sql"})
    CHECK_FALSE(is_list_of_sql_files(other));
}

TEST_CASE("a statement has a short name and a summary without values") {
  CHECK(statement_name(R"(INSERT INTO "public"."Orders" (id) VALUES ('a'))") == "insert into orders");
  CHECK(statement_name("begin; delete from only jobs where id = 1") == "delete from jobs");
  CHECK(statement_name("with moved as (update stock set n = 1) select 1") == "update stock");
  CHECK(statement_name("select a from orders for update") == "select from orders");
  CHECK(statement_name("select credit('secret')") == "select credit");
  CHECK(statement_name("select 'secret'") == "select");
  CHECK(statement_name("").empty());
  CHECK(statement_summary(
            "select o.id, o.status, (select 1 from b), o.amount, o.currency from o where id = 'x'") ==
        "select ... from o where id = ?");
  CHECK(statement_summary(
            "select count(*) from (select o.id, o.status, o.amount, o.currency, o.customer from o) t") ==
        "select count(*) from (select ... from o) t");
  CHECK(statement_summary("select id from o where n = 7") == "select id from o where n = ?");
}

TEST_CASE("a transcribed statement shows its keys, and no other value") {
  const auto shown = [](const char* sql, const std::vector<std::string>& parameters = {}) {
    return statement_with_keys(sql, parameters,
                               [](std::string_view text) { return text.find("try-1") != text.npos; });
  };
  CHECK(shown("select id from t /* a */\n where name = 'acme' and n = 7") ==
        "select id from t where name = 'acme' and n = 7");
  CHECK(shown("update t set note = $2 where id = $1", {"7", "private"}) ==
        "update t set note = ? where id = '7'");
  CHECK(shown("insert into t values (?, ?, 'a')", {"try-1", "private"}) ==
        "insert into t values ('try-1', ?, ?)");
  CHECK(shown("select 1 from u where \"apiKey\" in ('a', 'b') and id = 2") ==
        "select ? from u where \"apiKey\" in (?, ?) and id = 2");
  CHECK(shown("select id from api_keys where key = 'a'") == "select id from api_keys where key = ?");
  CHECK(shown("insert into t values ('{\"id\": \"try-1\"}', $$a$$, $0, $9)") ==
        "insert into t values (?, ?, ?, ?)");
  for (const char* const sql :
       {"select id from u where $1 = password", "select id from u where decrypt(mail, $1) = 'a'",
        "select id from u where data->>'token' = $1",
        "select id from u where json_extract(data, '$.token') = $1",
        "select id from u where password = (select salt from s where id = 1) || $1"})
    CHECK(shown(sql, {"private"}).find("private") == std::string::npos);
  const char* const plain = "select id from u where lower(a) in ('b', 'c') and d->>'e' >= -1 limit 2";
  CHECK(shown(plain) == plain);
}

TEST_CASE("a transcribed error shows no value that its statement hides") {
  const auto shown = [](const char* error) {
    TranscriptLine line{"database", "insert into u values ('try-1', ?)"};
    add_sql_error(line, error);
    return line.result;
  };
  CHECK(shown("Duplicate entry 'it's private' for key 'password'") == "Duplicate entry ? for key 'password'");
  CHECK(shown(R"(malformed array literal: "{"a": "private"}")") == "malformed array literal: ?");
  CHECK(shown(R"(dup key: { key: "private" })") == "dup key: { key: ? }");
  for (const char* const error :
       {"Table 'shop.u' doesn't exist", R"(column "n" of relation "u" does not exist)",
        R"(invalid input syntax for type uuid: "try-1")"})
    CHECK(shown(error) == error);
}

TEST_CASE("the channel of a notification is a name, a string or a parameter") {
  using Channels = std::vector<std::string>;
  CHECK(notified_channels("NOTIFY \"paid\", 'a'; select pg_catalog.pg_notify('sent', $1)", {}) ==
        Channels{"paid", "sent"});
  CHECK(notified_channels("select pg_notify($2::text, $1)", {"7", "paid"}) == Channels{"paid"});
  for (const char* const sql : {"select pg_notify($1 || '.a', '')", "select pg_notify(concat($1), '')",
                                "select pg_notify($0, '')", "select 'notify a'", "select pg_notify($"})
    CHECK(notified_channels(sql, {"paid"}).empty());
}

TEST_CASE("a ping or a look at the catalog is no step of a payment") {
  for (const char* const sql :
       {"select 1", "select version()", "select format_type(oid) from pg_catalog.pg_type",
        "select pg_advisory_unlock_all()"})
    CHECK(is_housekeeping(sql));
  for (const char* const sql :
       {"select bonus from plans", "select next_number()", "select pg_advisory_xact_lock(7)"})
    CHECK(!is_housekeeping(sql));
}

TEST_CASE("each table that a statement reads without a lock is found") {
  const auto tables = [](const char* sql, bool holds_locks = true) {
    std::string names;
    for (const std::string& each : unlocked_tables(statements_of(sql).front(), holds_locks))
      names += each + " ";
    return names;
  };
  CHECK(
      tables(
          R"(select a, b from shop."Plans" p, rates r left join (seats join rooms on x) on f(a, b) order by a, b)") ==
      "plans rates seats rooms ");
  CHECK(tables("select (select max(n) from invoices), a from (select a, b from plans) p, rates") ==
        "invoices plans rates ");
  CHECK(tables("insert into ledger (a, b) select a, b from wallets") == "wallets ");
  CHECK(tables("delete from holds using orders, carts where a is distinct from b") == "orders carts ");
  CHECK(tables("update wallets set a = 1, b = 2").empty());
  CHECK(tables("select a from orders for no key update").empty());
  CHECK(tables("select a from orders for update", false) == "orders ");
  CHECK(tables("select a from orders for key share") == "orders ");
  CHECK(tables("select a from orders o join wallets w on x for update of o") == "orders wallets ");
}

}  // namespace ackboard::trial::sql_text_test
