// --database temporary, --migrate, and the hints about missing data.
#include <sys/wait.h>

#include <csignal>
#include <thread>

#include "io/files/whole_file.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/this_build.hpp"
#include "tests/try/postgres.hpp"
#include "tests/try/sql_shop.hpp"
#include "try/services/sql/missing_data.hpp"
#include "try/services/sql/prepared_database.hpp"
#include "try/services/sql/sql_text.hpp"
#include "try/sql_or_shell.hpp"

namespace ackboard::trial::temporary_database_test {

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
  missing.add_error("relation \"plans\" does not exist");
  CHECK(missing.hint() ==
        " This query without a payment ID found no row: `select * from tenants where name = ?`. If your "
        "consumer "
        "needs such a row, create it with --migrate. The database's last error was: relation \"plans\" does "
        "not "
        "exist. Create your tables with --migrate.");
}

TEST_CASE("--migrate does not run on a database that a trial may not use", "[real]") {
  const TemporaryFolder folder;
  TrialOptions options;
  options.settings = {{"database", "postgres://127.0.0.1:" + std::to_string(free_port()) + "/shop"},
                      {"migrate", "touch " + folder.file("ran")}};
  CHECK(mentions(PreparedDatabase(options).ending().trouble, "does not look like a test database"));
  options.settings["database"] = "temprary";
  CHECK(mentions(PreparedDatabase(options).ending().trouble, "Did you mean --database temporary?"));
  CHECK_FALSE(is_there(folder.file("ran")));
}

TEST_CASE("a failed --migrate ends the trial with its output, without secrets", "[real]") {
  TrialOptions options;
  options.settings = {{"webhook", "/webhook"}, {"migrate", "echo no table for $API_TOKEN; exit 3"}};
  options.environment = {{"API_TOKEN", "abc123def456"}};
  const TrialAnswer answer = run_trial(options);
  CHECK(answer.end == TrialEnd::guest_failed);
  CHECK(answer.trouble.starts_with("the --migrate command failed: "));
  CHECK(answer.output == "no table for $API_TOKEN\n");
}

TEST_CASE_METHOD(SqlShop, "a temporary database is migrated once, and is gone afterwards", "[real]") {
  NEEDS_POSTGRES_PROGRAMS();
  NEEDS("/usr/bin/python3 -c 'import psycopg2'");
  const TemporaryFolder folder;
  options.settings["database"] = "temporary";
  options.environment = {{"SHOP_PORT", "{database_port}"}};
  options.settings["migrate"] = "psql -p $SHOP_PORT -c '" + kShopTables +
                                "' && psql -At $DATABASE_URL -c 'show data_directory' >>" +
                                folder.file("data");
  options.settings["setup"] = "psql $DATABASE_URL -c \"insert into orders values ('{id}')\"";
  CHECK(row("psycopg2", "needs_order", "kill after the commit").outcome == Outcome::holds);
  const std::string data = read_whole_file(folder.file("data")).value_or("");
  REQUIRE(std::ranges::count(data, '\n') == 1);
  CHECK_FALSE(is_there(data.substr(0, data.size() - 1)));
}

TEST_CASE("the migrations of an application with a fixed port find the database there", "[real][long]") {
  NEEDS_POSTGRES_PROGRAMS();
  const std::string port = std::to_string(free_port());
  TrialOptions options;
  options.settings = {{"database", "temporary"},
                      {"migrate", "psql -p " + port + " -c 'create table kept ()'"}};
  options.add_pair("listen", "database=" + port);
  const PreparedDatabase database(options);
  CHECK(database.ending().trouble + database.ending().output == "");
  CHECK_FALSE(mentions(database.options().setting("database"), ":" + port));
  CHECK(works("psql " + database.options().setting("database") + " -c 'table kept'"));
}

TEST_CASE("a temporary database does not outlive a killed trial", "[real]") {
  NEEDS_POSTGRES_PROGRAMS();
  const TemporaryFolder folder;
  const std::string state = folder.file("postmaster.pid");
  const std::string migrate =
      "cp \"$(psql -Atc 'show data_directory')/postmaster.pid\" " + state + "; kill -KILL $PPID";
  const ProcessGuard guard;
  const Launched trial = launch(
      {{kCommandPath, "try", "--webhook", "/", "--database", "temporary", "--migrate", migrate, "--", "true"},
       {}},
      guard);
  int status = 0;
  waitpid(trial.group, &status, 0);
  REQUIRE(WIFSIGNALED(status));
  std::ifstream file(state);
  Names lines;
  for (std::string line; std::getline(file, line);) lines.push_back(line);
  REQUIRE(lines.size() >= 7);
  for (int wait = 0; wait < 300 && is_there(lines[1]); ++wait)
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
  CHECK_FALSE(is_there(lines[1]));
  CHECK_FALSE(works("psql -h 127.0.0.1 -U postgres -c '' -p " + lines[3]));
  CHECK_FALSE(works("ipcs -m | awk '{ print $2 }' | grep -x " + lines[6].substr(lines[6].rfind(' ') + 1)));
}

TEST_CASE_METHOD(SqlShop, "a first run that fails names the query that found no row", "[real]") {
  const OwnPostgres server;
  NEEDS_POSTGRES(server);
  NEEDS("/usr/bin/python3 -c 'import psycopg2'");
  const TemporaryFolder folder;
  std::ofstream(folder.file("a schema.sql")) << "\xEF\xBB\xBF" << kShopTables << ";\r\n";
  options.settings["database"] = server.url();
  options.settings["migrate"] = "'" + folder.file("a schema.sql") + "'";
  CHECK(mentions(trial("psycopg2", "needs_order").trouble,
                 " This query for the payment found no row: `select id from orders where id = ?`. If your "
                 "consumer needs such a row, create it with --setup."));
}

TEST_CASE_METHOD(SqlShop, "a consumer that does nothing is told about its rows and tables", "[real][long]") {
  const OwnPostgres server;
  NEEDS_POSTGRES(server);
  NEEDS("/usr/bin/python3 -c 'import psycopg'");
  options.settings["database"] = server.url();
  CHECK(mentions(trial("psycopg", "needs_order").trouble,
                 "relation \"orders\" does not exist. Create your tables with --migrate."));
  options.settings["migrate"] = kShopTables;
  CHECK(mentions(trial("psycopg", "ignores_unknown_order").trouble,
                 "found no row: `update orders set status = ? where id = ?`"));
}

}  // namespace ackboard::trial::temporary_database_test
