// What `try` reads in SQL, and its hints about missing data.
#include "try/services/sql/sql_text.hpp"

#include "tests/support/catch.hpp"
#include "try/services/sql/missing_data.hpp"
#include "try/sql_or_shell.hpp"

namespace ackboard::trial::sql_text_test {

TEST_CASE("a condition on a row's age is found, unless the age is known to be short") {
  const auto columns = [](const std::string& condition) {
    return columns_with_age("update jobs set tries = tries + 1 where " + condition, 35);
  };
  for (const char* const condition :
       {"since < now() - interval '5 minutes'", "jobs.\"Since\" <= $1", "now() - since > '90 s'::interval",
        "since + $1 * interval '1 second' < now()", "since < now() - interval 2 hour"})
    CHECK(columns(condition) == std::vector<std::string>{"since"});
  for (const char* const condition :
       {"since < now() - interval '2 seconds'", "since < now() - '500 ms'::interval",
        "since < now() - interval 5 second", "since > $1", "status <> 'sent'"})
    CHECK(columns(condition).empty());
}

TEST_CASE("a deadline is a column that is compared with the present time itself") {
  const auto columns = [](const std::string& condition) {
    return columns_with_deadline("update jobs set held = now() + interval '2 s' where " + condition);
  };
  for (const char* const condition :
       {"due <= now()", "jobs.\"Due\" > CURRENT_TIMESTAMP limit 1", "now(6) >= jobs.due", "(now() > due)"})
    CHECK(columns(condition) == std::vector<std::string>{"due"});
  for (const char* const condition : {"due < now() - $1", "due < $1", "due <> now()", "now() > due + $1",
                                      "due + interval '1 h' < now()", "a < 1 and now("})
    CHECK(columns(condition).empty());
}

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
  CHECK(statement_summary("select id from o where n = 7") == "select id from o where n = ?");
}

TEST_CASE("the hint names the latest queries without a row, but not a driver's own") {
  MissingData missing;
  CHECK(missing.hint().empty());
  missing.add_empty_result("select oid from pg_type where typname = 'hstore'", false);
  missing.add_empty_result("select * from tenants where name = 'acme'", false);
  missing.add_empty_result("select * from tenants where name = 'other'", false);
  CHECK(missing.hint() ==
        " This query without a payment ID found no row: `select * from tenants where name = ?`. If your "
        "consumer needs such a row, create it with --migrate.");
  missing.add_error("relation \"plans\" does not exist");
  CHECK(missing.hint() ==
        " The database's last error was: relation \"plans\" does not exist. Create your tables with "
        "--migrate.");
}

TEST_CASE("the hint names no row without which the consumer went on") {
  const auto has_hint_after = [](const std::string& next) {
    MissingData missing;
    missing.add_statement("select 1 from inbox");
    missing.add_empty_result("select 1 from inbox", true);
    missing.add_statement(next);
    return !missing.hint().empty();
  };
  CHECK_FALSE(has_hint_after("insert into inbox values (1)"));
  CHECK_FALSE(has_hint_after("select * from plans"));
  CHECK(has_hint_after("insert into errors values (1)"));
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

}  // namespace ackboard::trial::sql_text_test
