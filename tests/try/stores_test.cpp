// Real endpoints with SQLite, Redis, PostgreSQL, files and mail, and the options that describe their effects.
#include <sys/wait.h>

#include <fstream>

#include "tests/support/temporary_folder.hpp"
#include "tests/support/this_build.hpp"
#include "tests/try/local_server.hpp"
#include "tests/try/programs.hpp"
#include "tests/try/shared_servers.hpp"
#include "try/model/design.hpp"
#include "try/sources/rabbitmq/own_broker.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial::stores_test {

#define NEEDS_PYTHON() NEEDS(python_with_pika() + " --version")

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

// The endpoints of tests/try/guests/stores.py, with an SQLite database.
struct Shop {
  Shop() {
    options.settings = {{"webhook", "/webhook"}, {"payload", "{id}"}, {"view", folder.path()}};
    options.environment = {{"SHOP_DB", folder.file("shop.db")}};
    options.jobs = 1;
    options.tries_many_at_once = false;
    works(
        sqlite("create table seen(id unique); create table credits(id); create table orders(id, status); "
               "create table account(cents); insert into account values (50)"));
  }

  [[nodiscard]] std::string sqlite(const std::string& sql) const {
    return "sqlite3 -cmd '.timeout 5000' " + folder.file("shop.db") + " \"" + sql + "\"";
  }

  TrialAnswer trial(const std::string& design, const std::string& fault = "") {
    options.command = {python_with_pika(), guest_program("stores.py"), design};
    options.fault = fault;
    return run_trial(options);
  }

  // What the fault causes. Empty if the endpoint passes.
  std::string found(const std::string& design, const std::string& fault) {
    const TrialAnswer answer = trial(design, fault);
    INFO(design << ", " << fault << ": " << answer.trouble << answer.output);
    REQUIRE(answer.rows.size() == 1);
    return answer.rows.front().found;
  }

  TemporaryFolder folder;
  TrialOptions options;
};

TEST_CASE_METHOD(Shop, "a kill between two SQLite commits loses a payment, in either journal mode",
                 "[real]") {
  NEEDS_PYTHON();
  NEEDS("sqlite3 --version");
  options.settings["effects"] = sqlite("select id from credits");
  for (const std::string mode : {"delete", "wal"}) {
    INFO(mode);
    REQUIRE(works(sqlite("pragma journal_mode = " + mode)));
    CHECK(found("sqlite_two_commits", "kill after the SQLite commit of job 1") == "payment 1 never counted");
    CHECK(found("sqlite_one_commit", "kill after the SQLite commit of job 1").empty());
  }
}

TEST_CASE_METHOD(Shop, "a locked SQLite database fails one statement, whatever its busy timeout", "[real]") {
  NEEDS_PYTHON();
  NEEDS("sqlite3 --version");
  const std::string fault = "fail before the SQLite write of job 1";
  for (const std::string mode : {"delete", "wal"}) {
    INFO(mode);
    REQUIRE(works(sqlite("pragma journal_mode = " + mode)));
    CHECK(found("ignores_locked_database", fault).starts_with("payment 1 never written to credits"));
    CHECK(found("retries_locked_database", fault).empty());
    CHECK(found("sqlite_one_commit", fault).empty());
  }
}

TEST_CASE_METHOD(Shop, "two threads can overwrite a balance in SQLite", "[real][bugs]") {
  NEEDS_PYTHON();
  NEEDS("sqlite3 --version");
  options.add_pair("state", "balance=" + sqlite("select cents from account"));
  for (const std::string mode : {"delete", "wal"}) {
    REQUIRE(works(sqlite("pragma journal_mode = " + mode)));
    CHECK(found("reads_before_lock", "race before the SQLite write of job 1") ==
          "the balance changed too little (by 1998 instead of 2997)");  // a fresh payment follows the two
  }
}

TEST_CASE_METHOD(Shop, "an effect in a file is inconclusive, although another write is observed", "[real]") {
  NEEDS_PYTHON();
  NEEDS("sqlite3 --version");
  const TemporaryFolder books;
  options.environment.emplace_back("BOOKS", books.file(""));
  options.add_pair("effect", "receipt=ls " + books.file(""));
  options.add_pair("effect", "record=" + sqlite("select id from seen"));
  options.settings["skip"] = "kill at, kill before, kill after the answer, cut, twin";
  const TrialAnswer answer = trial("file_inside_transaction");
  CHECK(names_of(answer, Outcome::holds) == Names{"fail before the SQLite write",
                                                  "kill after the SQLite commit",
                                                  "race before the SQLite write"});
  CHECK(verdict_line(answer) ==
        "INCONCLUSIVE: no fault caused a failure, but the output of --effect receipt changed without a write "
        "that "
        "Ackboard could observe.");
  CHECK_FALSE(design_of(answer).has_value());
}

TEST_CASE_METHOD(Shop, "a file that is written inside a SQLite transaction is not taken for a row",
                 "[real]") {
  NEEDS_PYTHON();
  NEEDS("sqlite3 --version");
  std::ofstream(folder.file("ledger")).close();
  options.environment.emplace_back("LEDGER", folder.file("ledger"));
  options.add_pair("effect", "ledger=cat " + folder.file("ledger"));
  options.add_pair("effect", "record=" + sqlite("select id from seen"));
  options.settings["skip"] = "kill, cut at, twin";
  for (const std::string mode : {"delete", "wal"}) {
    REQUIRE(works(sqlite("pragma journal_mode = " + mode)));
    CHECK(trial("file_before_commit").unseen_effects == Names{"--effect ledger"});
  }
}

TEST_CASE_METHOD(Shop, "a status that the consumer never changes is inconclusive", "[real]") {
  NEEDS_PYTHON();
  NEEDS("sqlite3 --version");
  options.settings["setup"] = sqlite("insert into orders values ('{id}', 'active')");
  options.add_pair("state", "status=" + sqlite("select id, status from orders"));
  options.settings["skip"] = "kill, cut at, twin";
  CHECK(verdict_line(trial("only_records")) ==
        "INCONCLUSIVE: no fault caused a failure, but your consumer did not change the output of --state "
        "status "
        "in the run without faults.");
}

TEST_CASE_METHOD(Shop, "a balance and a final status are effects", "[real]") {
  NEEDS_PYTHON();
  NEEDS("sqlite3 --version");
  SECTION("a balance names no payment") {
    options.add_pair("state", "balance=" + sqlite("select cents from account"));
    CHECK(found("adds_to_balance", "cut before the answer of job 1") ==
          "the balance changed too much (by 2997 instead of 1998)");
    CHECK(found("adds_to_balance", "kill before the SQLite write of job 1").empty());
  }
  SECTION("a status belongs to a row that --setup creates, and all settings fit in a scenario") {
    const Json section = {
        {"webhook", "/webhook"},
        {"payload", "{id}"},
        {"command", {python_with_pika(), guest_program("stores.py"), "pays_existing_order"}},
        {"environment", {{"SHOP_DB", folder.file("shop.db")}}},
        {"setup", sqlite("insert into orders values ('{id}', 'new')")},
        {"state", {{"status", sqlite("select id, status from orders")}}},
        {"view", folder.path()},
        {"budget", "2 min"}};
    Json scenario = Json::parse(std::ifstream(ACKBOARD_SOURCE_DIR "/tests/try/boards/orders-of-a-row.json"),
                                nullptr, true, true);
    scenario["try"] = section;
    std::ofstream(folder.file("shop.json")) << scenario;
    // NOLINTNEXTLINE(bugprone-command-processor): the test builds the whole command
    const int status = std::system((std::string(kCommandPath) + " try " + folder.file("shop.json") +
                                    " --fault 'kill after the SQLite commit of job 1' --report json=" +
                                    folder.file("report") + " >/dev/null")
                                       .c_str());
    REQUIRE(WEXITSTATUS(status) == 1);
    CHECK(Json::parse(std::ifstream(folder.file("report")))["faults"][0]["found"] ==
          R"(payment 1 left with the wrong status ("paying" instead of "paid"))");
  }
  SECTION("without that row, the error shows the response") {
    const TrialAnswer answer = trial("pays_existing_order");
    CHECK(answer.end == TrialEnd::guest_failed);
    CHECK_FALSE(has(answer.trouble, "create them with --setup"));
    CHECK(has(answer.trouble, "Its response was: no such order."));
    CHECK(has(answer.output, "cannot process the payment: no such order"));
  }
}

TEST_CASE_METHOD(Shop, "an endpoint must expect a second event and an older one", "[real]") {
  NEEDS_PYTHON();
  NEEDS("sqlite3 --version");
  options.settings.erase("payload");
  options.add_pair("state", "status=" + sqlite("select id, status from orders"));
  options.settings["effects"] = sqlite("select id from credits");
  CHECK(found("trusts_events", "second event after the answer of job 1") == "payment 1 counted twice");
  CHECK(found("trusts_events", "late event after the answer of job 1") ==
        R"(payment 1 left with the wrong status ("processing" instead of "succeeded"))");
  CHECK(found("trusts_events", "replay after the answer of job 1").empty());  // it knows that event's ID
}

TEST_CASE_METHOD(Shop, "a mail must be sent, and not again after the payment is done", "[real]") {
  NEEDS_PYTHON();
  NEEDS("sqlite3 --version");
  options.settings["smtp"] = "true";
  CHECK(found("mail_after_record", "fail before the mail of job 1") == "payment 1 never mailed");
  CHECK(found("mail", "cut before the answer of job 1") == "payment 1 mailed twice");
  const TrialAnswer unavoidable = trial("mail_before_record", "kill after the mail of job 1");
  CHECK(verdict_line(unavoidable) ==
        "PASS: this fault caused no duplicate or missing change in a store, and no lost mail.");
  CHECK(has(unavoidable.notes.at(0), "sent a mail more than once"));
}

TEST_CASE_METHOD(Shop, "retries hide a swallowed error from one failure, but not from an outage", "[real]") {
  NEEDS_PYTHON();
  options.settings["smtp"] = "true";
  options.settings["skip"] = "kill, cut, twin";
  options.environment.emplace_back("SMTP_PORT", "{smtps_port}");
  const TrialAnswer answer = trial("mail_with_tls_and_retries");
  CHECK(names_of(answer, Outcome::holds) == Names{"fail before the mail", "race before the mail"});
  CHECK(names_of(answer, Outcome::lost) == Names{"outage before the mail"});
}

TEST_CASE_METHOD(Shop, "a proxied Redis shows a kill between two commands", "[real]") {
  NEEDS_PYTHON();
  NEEDS("redis-server --version");
  const OwnRedis redis;
  options.settings["effects"] = "redis-cli -p " + redis.port + " lrange credits 0 -1";
  SECTION("with the proxy") {
    options.add_pair("proxy", "redis=127.0.0.1:" + redis.port);
    const TrialAnswer answer = trial("redis_two_commands", "kill before the 2nd request of job 1");
    CHECK(answer.rows.at(0).found == "payment 1 never counted");
    CHECK(cause_of(answer, answer.rows.at(0)).ends_with(" request: RPUSH to redis)."));
    CHECK(found("redis_script", "cut after the request of job 1").empty());
  }
  SECTION("with a proxy that the endpoint ignores, the error names the address that it tried") {
    const std::string closed = "127.0.0.1:" + std::to_string(free_port());
    options.add_pair("proxy", "redis=127.0.0.1:" + redis.port);
    options.environment.emplace_back("REDIS_URL", "redis://" + closed);
    options.allowed_hosts = {closed};
    CHECK(
        has(trial("redis_script").trouble, "It never connected to the proxy for redis. It tried " + closed));
  }
  SECTION("an endpoint that exits without its proxy is told so, with what it printed before its restart") {
    options.settings.erase("effects");
    options.add_pair("proxy", "redis=127.0.0.1:" + redis.port);
    options.allowed_hosts = {"127.0.0.1:" + std::to_string(free_port())};
    options.environment.emplace_back("REDIS_URL", "redis://" + options.allowed_hosts.front());
    const TrialAnswer answer = trial("redis_or_exit");
    CHECK(answer.trouble.starts_with(
        "your consumer did not connect to redis through Ackboard's proxy. It tried"));
    CHECK(has(answer.trouble, "add --listen redis=PORT"));
    CHECK(answer.output == "starting\n[Errno 111] Connection refused\n");
  }
  SECTION("a mark before a charge loses the charge, also without a proxy") {
    options.settings.erase("effects");
    options.environment.emplace_back("REDIS_URL", "redis://127.0.0.1:" + redis.port);
    options.allowed_hosts = {"127.0.0.1:" + redis.port};
    CHECK(found("redis_then_charge", "kill before the charge of job 1") == "payment 1 never charged");
  }
  SECTION("without it, the result names the server") {
    options.environment.emplace_back("REDIS_URL", "redis://127.0.0.1:" + redis.port);
    options.allowed_hosts = {"127.0.0.1:" + redis.port};
    options.settings["skip"] = "kill, cut at";
    const TrialAnswer answer = trial("redis_two_commands");
    CHECK(verdict_line(answer).starts_with("INCONCLUSIVE"));
    CHECK(has(advice_for(answer).at(0), "--proxy NAME=HOST:PORT"));
    CHECK(answer.other_servers == Names{"127.0.0.1:" + redis.port});
  }
}

TEST_CASE_METHOD(Shop, "a proxied HTTP service can fail, and can have a fixed port", "[real]") {
  NEEDS_PYTHON();
  NEEDS("sqlite3 --version");
  const LocalServer ledger("SHOP_DB=" + folder.file("shop.db") + " exec " + python_with_pika() + " " +
                           guest_program("stores.py") + " sqlite_credit");
  const std::string fixed = std::to_string(free_port()), error = "fail at the HTTP request of job 1";
  options.settings["effects"] = sqlite("select id from credits");
  options.settings["unprotected"] = "true";  // the command reads what a server outside the trial writes
  options.add_pair("proxy", "ledger=127.0.0.1:" + ledger.port);
  options.add_pair("listen", "ledger=" + fixed);
  options.environment.emplace_back("LEDGER_URL", "http://127.0.0.1:" + fixed);
  CHECK(found("forwards", error).empty());
  CHECK(found("forwards_again_later", error).empty());
  CHECK(found("forwards_once_per_process", error) == "payment 1 never counted");
  // The duplicate reaches the other process only if Ackboard knows which of them uses the shared port.
  CHECK(found("forwards_once_per_process", "replica before the request of job 1") ==
        "payment 1 counted twice");
}

TEST_CASE_METHOD(Shop, "a fixed port must be free and name a service") {
  options.command = {"true"};
  const auto error_with = [this](const Names& pairs) {
    options.settings.erase("listen");
    for (const std::string& pair : pairs) options.add_pair("listen", pair);
    return run_trial(options).trouble;
  };
  const std::string port = std::to_string(free_port());
  CHECK(error_with({"provider=70000"}) == "--listen provider needs a port from 1 to 65535");
  CHECK(error_with({"database=" + port}) == "--listen names database, but this trial has only provider");
  CHECK(has(error_with({"provider=" + port, "smtp=" + port}), "is already in use"));
}

TEST_CASE_METHOD(Shop, "a set-user-ID program such as sudo works, and SQLite is then not trusted", "[real]") {
  NEEDS_PYTHON();
  NEEDS("sqlite3 --version");
  const std::string id = folder.file("id"), check = "test $(" + id + " -un) = nobody";
  NEEDS("cp $(command -v id) " + id + " && chown nobody " + id + " && chmod u+s " + id + " && " + check);
  options.settings["effects"] = sqlite("select id from credits");
  options.settings["skip"] = "kill, cut at";
  options.settings["unprotected"] = "true";
  options.command = {
      "sh", "-c",
      check + " && exec " + python_with_pika() + " " + guest_program("stores.py") + " sqlite_two_commits"};
  const TrialAnswer answer = run_trial(options);
  INFO(answer.trouble << answer.output);
  CHECK(names_of(answer, Outcome::holds) == Names{"cut before the answer"});
  CHECK(verdict_line(answer).starts_with("INCONCLUSIVE"));
  CHECK(std::ranges::any_of(answer.not_tested,
                            [](const std::string& gap) { return has(gap, "id cannot gain privileges"); }));
}

TEST_CASE_METHOD(Shop, "the second payment exposes a key that is made from a counter", "[real]") {
  NEEDS_PYTHON();
  CHECK(found("key_from_counter", "kill after the answer of job 1").starts_with("payment 2 never charged"));
}

struct ShopWithPostgres : Shop {
  ShopWithPostgres() {
    works("psql " + postgres.url() +
          " -c 'create table seen(id text unique); create table credits(id text)'");
    options.settings["database"] = postgres.url();
    options.settings["effects"] = "psql -At " + postgres.url() + " -c 'select id from credits'";
  }

  TestDatabase postgres;
};

TEST_CASE_METHOD(ShopWithPostgres, "PostgreSQL works with TLS, chains, pipelines, pools and --proxy",
                 "[real]") {
  NEEDS(python_with_pika() + " -c 'import psycopg2, psycopg'");
  NEEDS_POSTGRES(postgres);
  CHECK(found("postgres_tls", "kill after the commit of job 1").empty());
  CHECK(found("postgres_pipeline", "kill after the commit of job 1").empty());
  CHECK(found("postgres_chain", "kill after the commit of job 1") == "payment 1 never counted");
  CHECK(found("pool_for_each_payment", std::string(kPoolFault)).empty());
  // Chance decides which payments it hits, and rarely none. The shared transaction is always seen.
  const TrialAnswer shared = trial("pool_for_each_query", std::string(kPoolFault));
  CHECK(shared.shares_transactions);

  // To --proxy this is an unknown protocol, whose requests are the login, BEGIN, the insert and COMMIT.
  options.settings.erase("database");
  options.add_pair("proxy", "POSTGRES_URL=" + postgres.url() + "?sslmode=disable");
  CHECK(found("postgres_chain", "kill after the 4th request of job 1") == "payment 1 never counted");
}

TEST_CASE_METHOD(ShopWithPostgres, "correct endpoints pass all faults with each store", "[long][real]") {
  NEEDS(python_with_pika() + " -c 'import psycopg2, psycopg'");
  NEEDS_POSTGRES(postgres);
  NEEDS("redis-server --version && sqlite3 --version");
  options.tries_many_at_once = true;
  const auto check_passes = [this](const std::string& design) {
    const TrialAnswer answer = trial(design);
    INFO(design << ": " << answer.trouble << answer.output << verdict_line(answer));
    CHECK(verdict_line(answer).starts_with("PASS"));
  };
  check_passes("postgres_pipeline");
  check_passes("postgres_tls");
  options.settings.erase("database");
  options.add_pair("proxy", "POSTGRES_URL=" + postgres.url() + "?sslmode=disable");
  check_passes("postgres_transaction");
  const OwnRedis redis;
  options.settings.erase("proxy");
  options.add_pair("proxy", "redis=127.0.0.1:" + redis.port);
  options.settings["effects"] = "redis-cli -p " + redis.port + " lrange credits 0 -1";
  check_passes("redis_script");
  options.settings.erase("proxy");
  options.settings["effects"] = sqlite("select id from credits");
  check_passes("sqlite_one_commit");
  options.settings["effects"] = sqlite("select id from seen");
  options.settings["smtp"] = "true";
  REQUIRE(works(sqlite("pragma journal_mode = wal")));
  check_passes("mail_before_record");
}

TEST_CASE_METHOD(Shop, "a retry after the response is awaited, although kills have lost payments",
                 "[long][real]") {
  NEEDS_PYTHON();
  options.jobs = 2;
  options.settings["smtp"] = "true";
  options.settings["skip"] = "twin, cut at, cut after, cut before the answer";
  options.settings["exhaustive"] = "true";
  const Names lost = names_of(trial("mail_in_background"), Outcome::lost);
  CHECK(lost.size() >= 4);  // after three failed waits, a trial stops waiting for hopeless work
  for (const std::string& fault : lost) CHECK(fault.starts_with("kill"));
}

TEST_CASE_METHOD(Shop, "an endpoint that charges before its response may still retry after it",
                 "[long][real]") {
  NEEDS_PYTHON();
  NEEDS("sqlite3 --version");
  options.settings["skip"] = "twin";
  const TrialAnswer answer = trial("claims_and_retries_later");
  CHECK(names_of(answer, Outcome::lost) == Names{"kill after the SQLite commit",
                                                 "fail before the 2nd SQLite write",
                                                 "kill after the 2nd SQLite commit"});
  std::map<std::string, std::string> substitutes;
  for (const auto& [name, substitute, position] : answer.equivalents) substitutes[name] = substitute;
  CHECK(substitutes["kill before the 2nd SQLite write of job 1"] == "kill after the SQLite commit of job 1");
  CHECK(substitutes["kill before the charge of job 1"] == "kill after the 2nd SQLite commit of job 1");
  CHECK(found("inbox_with_slow_poller", "fail before the charge of job 1").empty());
  CHECK(found("backs_off_in_memory", "outage before the charge of job 1").empty());
}

TEST_CASE_METHOD(Shop, "a temporary Redis serves the consumer and the commands", "[real]") {
  NEEDS_PYTHON();
  NEEDS("redis-server --version");
  options.add_pair("proxy", "redis=temporary");
  options.settings["effects"] = "redis-cli -u \"$REDIS_URL\" lrange credits 0 -1";
  CHECK(found("redis_two_commands", "kill before the 2nd request of job 1") == "payment 1 never counted");
}

TEST_CASE_METHOD(Shop, "only Redis can be a temporary proxied server") {
  options.command = {"true"};
  options.add_pair("proxy", "mongo=temporary");
  CHECK(run_trial(options).trouble.starts_with("--proxy can start only a temporary Redis or Valkey"));
}

TEST_CASE_METHOD(Shop, "a proxy needs a port, and permission for a host that is not loopback") {
  options.command = {"true"};
  options.add_pair("proxy", "cache=127.0.0.1");
  CHECK(run_trial(options).trouble.starts_with("--proxy cache needs HOST:PORT"));
  options.settings.erase("proxy");
  options.add_pair("proxy", "cache=127.1:" + std::to_string(free_port()));  // Ackboard takes it for a name
  CHECK(run_trial(options).trouble.ends_with("add --allow-host 127.1"));
}

}  // namespace ackboard::trial::stores_test
