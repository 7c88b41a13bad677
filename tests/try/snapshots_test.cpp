// Snapshots of real stores.
#include <sqlite3.h>

#include <numeric>
#include <random>

#include "tests/support/temporary_folder.hpp"
#include "tests/try/local_server.hpp"
#include "tests/try/postgres.hpp"
#include "try/services/postgres/database_session.hpp"
#include "try/services/postgres/postgres_scripts.hpp"
#include "try/services/postgres/postgres_snapshot.hpp"
#include "try/services/provider/terms.hpp"
#include "try/services/proxy/redis_snapshot.hpp"
#include "try/services/proxy/redis_tables.hpp"
#include "try/services/sqlite/sqlite_snapshot.hpp"

namespace ackboard::trial::snapshots_test {

template <class Reader>
Snapshot snapshot_by(Reader& reader, Loop& loop) {
  Snapshot snapshot;
  loop.spawn(reader.read(snapshot));
  loop.io().restart();
  loop.io().run();
  return snapshot;
}

Names changes(const Snapshot& before, const Snapshot& after) {
  Names lines;
  for (const RowChange& row : changes_between(before, after, {})) {
    std::string& line = lines.emplace_back((row.before.empty()  ? "insert "
                                            : row.after.empty() ? "delete "
                                                                : "update ") +
                                           row.place.name);
    for (const auto& [name, value] : row.after) line.append(" ").append(name).append("=").append(value);
  }
  return lines;
}

TEST_CASE("PostgreSQL is read on one session, with each kind of password", "[real][state]") {
  const OwnPostgres postgres;
  NEEDS_POSTGRES(postgres);
  const auto sql = [&](const std::string& text) {
    REQUIRE(works("psql " + postgres.url() + " -c \"" + text + "\""));
  };
  sql(R"(create schema shop; create table shop.\"Order\"(id serial primary key, data jsonb); insert into shop.\"Order\" values (1, null);
         create table parts(n int) partition by range (n); create table part partition of parts default;
         create table big as select generate_series(0, 500000))");
  Loop loop;
  const Url url(postgres.url());
  PostgresReader reader(loop, url);
  const Snapshot start = snapshot_by(reader, loop);
  CHECK(start.unread.at({"PostgreSQL", "big"}) == kTooLarge);
  sql(R"(update shop.\"Order\" set data = jsonb_build_object('plan', 'pro'); insert into parts values (7), (7))");
  const Snapshot next = snapshot_by(reader, loop);
  CHECK(changes(start, next) ==
        Names{"insert parts n=7", "insert parts n=7", "update shop.Order data.plan=pro id=1"});
  sql("create table late as select count(pg_terminate_backend(pid)) from pg_stat_activity where "
      "application_name = 'ackboard'");
  CHECK(changes(next, snapshot_by(reader, loop)) == Names{"insert late count=1"});

  sql("create user scram password 'p@ss'; set password_encryption = md5; create user old password 'p@ss'; "
      "grant select on late to public");
  sql(R"(do \$\$ begin execute format('copy (values (''host all postgres all trust''), (''host all all all md5'')) to %L', current_setting('hba_file')); end \$\$; select pg_reload_conf(), pg_sleep(0.5))");
  for (const std::string login : {"scram:p%40ss@", "old:p%40ss@", "scram:wrong@"}) {
    Url other = url;
    other.credentials = login;
    PostgresReader limited(loop, other);
    const Snapshot snapshot = snapshot_by(limited, loop);
    INFO(login << snapshot.unread.begin()->second);
    CHECK(snapshot.lacks({"PostgreSQL", "parts"}));
    CHECK(snapshot.lacks({"PostgreSQL", "late"}) == login.ends_with("wrong@"));
  }
}

TEST_CASE("only the changed pages of a PostgreSQL table are read again", "[real][state]") {
  const OwnPostgres postgres;
  NEEDS_POSTGRES(postgres);
  Loop loop;
  const Url url(postgres.url());
  PostgresReader reader(loop, url);
  Snapshot last;
  const auto after = [&](const std::string& sql) {
    REQUIRE(works("psql " + postgres.url() + " -c '" + sql + "'"));
    const Snapshot before = std::exchange(last, snapshot_by(reader, loop));
    REQUIRE(last.unread.empty());
    return changes(before, last);
  };
  CHECK(after("create table t(id int primary key, n int); insert into t select generate_series(1, 9000)")
            .size() == 9000);
  CHECK(after("select 1").empty());
  CHECK(after("update t set n = 1 where id = 2000; delete from t where id = 5000") ==
        Names{"update t id=2000 n=1", "delete t"});
  CHECK(after("create function f() returns trigger language plpgsql as $$begin update t set n = new.n where "
              "id = 7; return new; end$$;"
              "create table u(n int); create trigger g after insert on u for each row execute function f()")
            .empty());
  CHECK(after("insert into u values (3)") == Names{"update t id=7 n=3", "insert u n=3"});
  CHECK(after("begin; savepoint s; update t set n = 4 where id = 7; commit") == Names{"update t id=7 n=4"});
  CHECK(after("vacuum full t").empty());
  CHECK(after("delete from t where id > 10").size() == 8989);
}

Snapshot numbered_rows(const std::shared_ptr<RowFile>& file, const std::vector<int>& numbers) {
  TableWriter writer(file);
  for (const int number : numbers) {
    std::string row;
    pack_column(row, "n", std::to_string(number));
    writer.add(row);
  }
  Snapshot snapshot;
  snapshot.add({"store", "t"}, writer);
  return snapshot;
}

TEST_CASE("snapshots share their blocks, and neither order nor blocks affect a difference", "[state]") {
  const auto file = std::make_shared<RowFile>();
  std::vector<int> numbers(kMostChangedRows + 1);
  std::iota(numbers.begin(), numbers.end(), 0);
  const Snapshot start = numbered_rows(file, numbers);
  numbers.insert(numbers.begin(), 40'000);
  const Snapshot next = numbered_rows(file, numbers);
  const auto& blocks = next.tables.begin()->second->parts.at(0).blocks;
  CHECK(blocks.size() > 1);
  CHECK(std::ranges::count_if(blocks, [](const auto& block) { return block.use_count() == 1; }) == 1);
  CHECK(changes(start, next) == Names{"insert t n=40000"});
  std::ranges::reverse(numbers);
  CHECK(changes(start, numbered_rows(file, numbers)) == Names{"insert t n=40000"});
  std::set<StorePlace> skipped;
  changes_between({}, start, {}, &skipped);
  CHECK(skipped.contains({"store", "t"}));
}

TEST_CASE("the space of an unused block is used again, and recorded rows share equal cells", "[state]") {
  const auto file = std::make_shared<RowFile>();
  const RowFile::BlockPointer kept = file->store("kept");
  const std::size_t offset = file->store("gone")->offset;
  CHECK(file->store("next")->offset == offset);
  CHECK(kept->bytes() == "kept");
  const auto pool = std::make_shared<RowValues::Pool>();
  RowValues one(Values{{"id", "1"}, {"plan", "pro"}}), other(Values{{"id", "2"}, {"plan", "pro"}});
  one.share(pool);
  other.share(pool);
  CHECK(&one.at("plan") == &other.at("plan"));
  CHECK(other.at("id") == "2");
}

Task<> run_script(PostgresScripts& scripts, std::string script, std::string& output) {
  const std::optional<std::string> rows = co_await scripts.run(script);
  output = rows.value_or("left to psql");
}

TEST_CASE("the SQL of options shares one session, and leaves nothing in it", "[real][state]") {
  const OwnPostgres postgres;
  NEEDS_POSTGRES(postgres);
  Loop loop;
  const Url url(postgres.url());
  PostgresScripts scripts(loop, url);
  const auto run = [&](const std::string& script) {
    std::string output;
    loop.spawn(run_script(scripts, script, output));
    loop.io().restart();
    loop.io().run();
    return output;
  };
  const std::string backend = run("select pg_backend_pid()");
  CHECK(run("select 1 as n into kept").empty());
  CHECK(run("update kept set n = 2; INSERT into kept values (1);\n").empty());
  CHECK(run("select set_config('search_path', 'other', false)") == "other\n");
  CHECK(run("select n, null, 'a' from kept order by n") == "1||a\n2||a\n");
  CHECK(run("select pg_backend_pid()") == backend);
  for (const char* const script :
       {"delete from kept; select 1 / 0", "delete from kept; commit", "select 1; select 2", "echo 1"})
    CHECK(run(script) == "left to psql");
  CHECK(run("select count(*) from kept") == "2\n");
}

TEST_CASE("each type of Redis key becomes rows, in the database that the consumer selects", "[real][state]") {
  NEEDS("redis-server --version");
  const OwnRedis redis;
  Loop loop;
  RedisReader reader(loop, "redis", Url("redis://127.0.0.1:" + redis.port));
  reader.observe("SELECT", {"select", "3"});
  const auto send = [&](const std::string& lines) {
    REQUIRE(works("printf '" + lines + "\\n' | redis-cli -n 3 -p " + redis.port));
  };
  send("set total 1");
  const Snapshot start = snapshot_by(reader, loop);
  send(
      "incr total\nhset credits 42 5\nhset order:42 status paid\nrpush list a a\nsadd set a\nzadd top 2 "
      "a\nxadd out * n 1\nset lock:42 x ex 99");
  CHECK(changes(start, snapshot_by(reader, loop)) ==
        Names{"insert credits key=credits member=42 value=5", "insert list key=list value=a",
              "insert list key=list value=a", "insert lock:* (ttl)=set key=lock:42 value=x",
              "insert order:* key=order:42 status=paid", "insert out key=out n=1",
              "insert set key=set member=a", "insert top key=top member=a value=2",
              "update total key=total value=2"});
  CHECK(redis_key_form("app:v2:user:7:credits") == "app:v2:user:*:credits");
  CHECK(redis_key_form("done_evt_2_try-123456789") == "done_*");
}

TEST_CASE("SQLite is read while a writer holds its lock, without the uncommitted rows", "[state]") {
  for (const std::string mode : {"delete", "wal"}) {
    const TemporaryFolder folder;
    sqlite3* database = nullptr;
    sqlite3_open(folder.file("shop.db").c_str(), &database);
    // The small cache makes the open transaction spill into the file.
    const std::string sql = "pragma journal_mode = " + mode +
                            "; pragma cache_size = 1; create table t(n); insert into t values (1); "
                            "begin exclusive; update t set n = 2; insert into t values (zeroblob(500000))";
    CHECK(sqlite3_exec(database, sql.c_str(), nullptr, nullptr, nullptr) == SQLITE_OK);
    SqliteReader reader(folder.file(""));
    reader.add_file(folder.file("shop.db"));
    Snapshot snapshot;
    reader.read(snapshot);
    snapshot.initial.clear();
    CHECK(changes({}, snapshot) == Names{"insert t n=1"});
    CHECK(sqlite3_exec(database, "commit", nullptr, nullptr, nullptr) == SQLITE_OK);
    sqlite3_close(database);
  }
}

TEST_CASE("only the changed tables of SQLite are read again, also if a trigger wrote them", "[state][slow]") {
  const std::string mode = GENERATE("delete", "persist", "wal", "off");
  const std::string page_size = GENERATE("512", "16384");
  const TemporaryFolder folder;
  sqlite3* opened = nullptr;
  sqlite3_open(folder.file("shop.db").c_str(), &opened);
  const std::unique_ptr<sqlite3, int (*)(sqlite3*)> database(opened, sqlite3_close);
  SqliteReader reader(folder.file(""));
  reader.add_file(folder.file("shop.db"));
  Snapshot last;
  const auto after = [&](const std::string& sql) {
    REQUIRE(sqlite3_exec(opened, sql.c_str(), nullptr, nullptr, nullptr) == SQLITE_OK);
    const Snapshot before = std::exchange(last, reader.contents_of(folder.file("shop.db")));
    REQUIRE(last.unread.empty());
    return changes(before, last);
  };
  // The free pages make the file large enough for its time to be trusted.
  after("pragma synchronous = off; pragma page_size = " + page_size + "; pragma journal_mode = " + mode + R"(;
      create table t(id integer primary key, n); create table u(n); create table document(text);
      with recursive g(n) as (select 1 union all select n + 1 from g where n < 3000) insert into t select n, 0 from g;
      create trigger g after insert on u begin update t set n = new.n where id = 1500; end;
      insert into document values (hex(zeroblob(40000)) || 'a');
      create table padding as select zeroblob(9000000); create table old as select 1 n; drop table padding)");
  after("pragma wal_checkpoint(truncate)");
  const auto untouched = last.tables.at({"shop.db", "old"});
  CHECK(after("insert into u values (3)") == Names{"update t id=1500 n=3", "insert u n=3"});
  CHECK((last.tables.at({"shop.db", "old"}) == untouched) ==
        (sqlite3_compileoption_used("ENABLE_DBSTAT_VTAB") == 1));
  CHECK(after("update t set n = 0 where id = 1500; pragma wal_checkpoint(truncate)") ==
        Names{"update t id=1500 n=0"});
  CHECK(after("update document set text = hex(zeroblob(40000)) || 'b'").size() == 1);
  CHECK(after("begin; delete from t where id = 9").empty());
  CHECK(after("commit") == Names{"delete t"});
  CHECK(after("alter table old add m default 2") == Names{"update old m=2 n=1"});
  CHECK(after("vacuum").empty());
}

TEST_CASE("a reader that keeps tables of SQLite agrees with a new one while pages move", "[state][slow]") {
  const std::string mode = GENERATE("delete", "truncate", "persist", "wal");
  const std::string vacuum = GENERATE("none", "full");
  const TemporaryFolder folder;
  const std::string path = folder.file("shop.db");
  sqlite3* opened = nullptr;
  sqlite3_open(path.c_str(), &opened);
  const std::unique_ptr<sqlite3, int (*)(sqlite3*)> database(opened, sqlite3_close);
  const auto run = [&](const std::string& sql) {
    REQUIRE(sqlite3_exec(opened, sql.c_str(), nullptr, nullptr, nullptr) == SQLITE_OK);
  };
  // The small cache makes an open transaction write to the files.
  run("pragma synchronous = off; pragma auto_vacuum = " + vacuum + "; pragma journal_mode = " + mode + R"(;
      pragma cache_size = 2; pragma wal_autocheckpoint = 20; create table t0(id primary key, v);
      create table t1(id integer primary key, v); create table t2(id primary key, v) without rowid)");
  SqliteReader reader(folder.file(""));
  reader.add_file(path);
  std::minstd_rand random(Catch::rngSeed());
  const auto below = [&](unsigned limit) { return std::to_string(random() % limit); };
  for (int step = 0; step < 60; ++step) {
    const std::array<std::string, 4> statements{
        "replace into t" + below(3) + " values (" + below(9) + ", hex(zeroblob(" + below(9'000) + ")))",
        "update t" + below(3) + " set v = substr(v, 2) || " + below(9),
        "delete from t" + below(3) + " where id > " + below(9),
        sqlite3_get_autocommit(opened) != 0 ? "begin"
        : step % 2 == 0                     ? "commit"
                                            : "rollback"};
    run(statements.at(random() % 5 % statements.size()));
    const TemporaryFolder other;
    SqliteReader fresh(other.file(""));
    fresh.add_file(path);
    REQUIRE(reader.contents_of(path).tables.size() == 3);
    REQUIRE(changes(fresh.contents_of(path), reader.contents_of(path)).empty());
  }
}

TEST_CASE("a request's terms are its amounts, currencies and recipients", "[state]") {
  CHECK(terms_of({"POST", "/v1/charges",
                  "amount=5&currency=usd&transfer_data[destination]=a&metadata[fee]=1&description=x", ""}) ==
        Values{{"amount", "5"}, {"currency", "usd"}, {"transfer_data.destination", "a"}});
  CHECK(terms_of({"POST", "/sellers/s_42/payouts", R"({"items": [{"amount": {"value": "9.90"}}]})", ""}) ==
        Values{{"items.0.amount.value", "9.9"}, {"path", "/sellers/s_42/payouts"}});
  Values intent, created = terms_of({"POST", "/v1/payment_intents", "customer=a&one_time_fee=3", ""});
  Values confirmed = terms_of({"POST", "/v1/payment_intents/pi_12/confirm", "", ""});
  carry_terms(created, intent);
  carry_terms(confirmed, intent);
  CHECK((confirmed["customer"] == "a" && confirmed["one_time_fee"] == "3"));
  CHECK((is_login("/app/installations/1/access_tokens") && !is_login("/v1/authorizations")));
  CHECK(without_values("update t /* trace */\n set a = 'it''s', b2 = 5 where c = $1") ==
        "update t set a = ?, b2 = ? where c = ?");
}

}  // namespace ackboard::trial::snapshots_test
