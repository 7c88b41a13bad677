// The requests and the lines of code that a failure names.
#include <nlohmann/json.hpp>

#include "io/files/whole_file.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/this_build.hpp"
#include "tests/try/local_server.hpp"
#include "tests/try/postgres.hpp"
#include "tests/try/sql_shop.hpp"
#include "try/locations/location_log.hpp"

namespace ackboard::trial::locations_test {

using Role = CodePlace::Role;

// The line of the row's first place with this role, or 0.
std::uint32_t line_in(const TrialRow& row, Role role) {
  const auto place = std::ranges::find(row.places, role, &CodePlace::role);
  return place == row.places.end() || place->location.empty() ? 0 : place->location.front().line;
}

std::string record(const std::string& text, int line) {
  return R"({"ports": [1, 2], "text": ")" + text + R"(", "stack": [["/app/a.js", )" + std::to_string(line) +
         "]]}\n";
}

TEST_CASE("a request gets the record of its own bytes, also in a pipeline") {
  LocationLog log("/app");
  log.add(record("SET lock:7", 1) + record("INCRBY credits", 2) + record("SET seen:7", 3));
  CHECK(log.take({1, 2}, "SET lock:{id} to redis") == CodeLocation{{"a.js", 1}});
  CHECK(log.take({1, 2}, "SET seen:{id} to redis") == CodeLocation{{"a.js", 3}});
  CHECK(log.take({1, 2}, "commit") == CodeLocation{{"a.js", 3}});  // the same bytes cause another event
  CHECK(log.take({1, 3}, "commit").empty());
  log.add(record("", 4) + record("", 5).substr(0, 9));
  log.add(record("", 5).substr(9));
  CHECK(log.take({1, 2}, "insert into credits") == CodeLocation{{"a.js", 5}});
}

TEST_CASE("malformed records give no location") {
  LocationLog log("/app");
  log.add("{\n[]\n{}\n" + std::string(20'000, '[') + "\n" +
          R"({"ports": ["a", 2], "text": "", "stack": []})" + "\n" +
          R"({"ports": [1, 2], "text": "", "stack": [[1, 2], ["a"], ["a", -1], 7]})" + "\n");
  CHECK(log.take({1, 2}, "").empty());
}

TEST_CASE_METHOD(SqlShop, "a lost row names its statement and its line in Python", "[real]") {
  const OwnPostgres server;
  NEEDS_POSTGRES(server);
  NEEDS("/usr/bin/python3 -c 'import psycopg2'");
  options.settings.insert({{"database", server.url()}, {"migrate", kShopTables}});
  options.locates = true;
  const TrialRow lost = row("psycopg2", "two_commits", "kill after the commit");
  CHECK(lost.found == "payment 1 never written to credits");
  REQUIRE(lost.places.size() == 2);
  CHECK(lost.places[0].request == "insert into credits (id) values (?)");
  CHECK(line_in(lost, Role::missing) == line_of("credit"));
  CHECK(lost.places[1].request == "the commit of insert into seen");
  CHECK(line_in(lost, Role::fault) == line_of("first commit"));
}

TEST_CASE_METHOD(SqlShop, "lines are found behind psycopg, sqlite3 and the pool of pg", "[real][long]") {
  const OwnPostgres server;
  NEEDS_POSTGRES(server);
  NEEDS("/usr/bin/python3 -c 'import psycopg' && sqlite3 --version");
  NEEDS_NODE_PACKAGE("pg");
  const TemporaryFolder folder;
  options.locates = true;
  options.environment = {{"SHOP_DB", folder.file("shop.db")}};
  options.settings["migrate"] = "sqlite3 $SHOP_DB '" + kShopTables + "'";
  TrialRow lost = row("sqlite3", "two_commits", "kill after the SQLite commit");
  CHECK(line_in(lost, Role::missing) == line_of("credit"));
  CHECK(line_in(lost, Role::fault) == line_of("first commit"));

  options.settings["database"] = server.url();
  options.settings["migrate"] = kShopTables;
  lost = row("psycopg", "two_commits", "kill after the commit");
  CHECK(line_in(lost, Role::missing) == line_of("credit"));
  CHECK(line_in(lost, Role::fault) == line_of("first commit"));

  options.settings.erase("migrate");
  lost = row("node", "two_commits", "kill after the commit");
  CHECK(line_in(lost, Role::missing) == line_of("credit"));
  CHECK(line_in(lost, Role::fault) == line_of("mark"));
  const TrialRow twice = row("node", "charge", "kill after the charge");
  CHECK(line_in(twice, Role::repeated) == line_of("charge"));
}

TEST_CASE("a Redis command is shown with its key, but without a token", "[real]") {
  NEEDS("redis-server --version && node --version");
  const OwnRedis redis;
  const char* const script = R"(
    const redis = require("net").connect(process.env.REDIS_PORT, "127.0.0.1");
    require("http").createServer((request, response) => request.on("data", (id) => {
      const key = `credits:${id}:f3a9c1d2e4b5a6978`;
      redis.write(`*2\r\n$4\r\nINCR\r\n$${key.length}\r\n${key}\r\n`);
      redis.once("data", () => response.end());
    })).listen(process.env.PORT);)";
  TrialOptions options;
  options.command = {"node", "-e", script};
  options.settings = {{"webhook", "/"}, {"payload", "{id}"}};
  options.add_pair("proxy", "redis=127.0.0.1:" + redis.port);
  options.jobs = 1;
  options.fault = "kill after the request of job 1";
  const TrialAnswer answer = run_trial(options);
  INFO(answer.trouble << answer.output);
  CHECK(answer.rows.at(0).places.at(0).request == "INCR credits:{id}:* to redis");
}

// Line N of dist/app.js comes from line N + 10 of src/app.ts. A library sends its request.
void write_compiled_app(const TemporaryFolder& folder) {
  for (const char* const name : {"dist", "node_modules"})
    std::filesystem::create_directory(folder.file(name));
  std::ofstream(folder.file("node_modules/pay.js")) << R"(exports.charge = async (order) => {
    await new Promise(setImmediate);
    const headers = {"Idempotency-Key": `<script>${process.env.API_TOKEN} ${process.pid}`};
    await fetch(process.env.PAYMENTS_URL + "/v1/charges", {method: "POST", headers, body: `amount=999&order=${order}`});
  };)";
  std::ofstream(folder.file("dist/app.js")) << R"(require("http").createServer((request, response) => {
  request.on("data", async (order) => {
    await require("pay").charge(order);
    response.end();
  });
}).listen(process.env.PORT);
//# sourceMappingURL=app.js.map)";
  std::ofstream(folder.file("dist/app.js.map"))
      << R"({"version": 3, "sources": ["../src/app.ts"], "names": [], "mappings": "AAUA;AACA;AACA;AACA;AACA;AACA;AACA"})";
}

TEST_CASE("every report points through a source map to the user's line", "[real]") {
  NEEDS("node --version");
  const TemporaryFolder folder;
  write_compiled_app(folder);
  const std::string root = std::filesystem::canonical(folder.file("."));
  CHECK_FALSE(
      works("cd " + root + " && (COLUMNS=200 GITHUB_WORKSPACE=$(dirname $PWD) " + kCommandPath +
            " try --webhook / --payload {id} --jobs 1 --watch 1ms --env API_TOKEN=abc123def456 --fault "
            "'kill after the charge of job 1' --report json=r.json --report github=r.txt --report "
            "html=r.html -- node dist/app.js >out.txt)"));
  const auto content = [&](const char* name) { return read_whole_file(folder.file(name)).value_or(""); };
  CHECK(mentions(content("out.txt"), "\n  Repeated at src/app.ts:13: /v1/charges\n"));
  CHECK(mentions(content("out.txt"), " [src/app.ts:13]\n"));
  CHECK(
      nlohmann::json::parse(content("r.json"))["causes"][0]["places"][0] ==
      nlohmann::json{{"role", "repeated"}, {"request", "/v1/charges"}, {"file", "src/app.ts"}, {"line", 13}});
  CHECK(mentions(content("r.txt"),
                 "::error file=" + root.substr(root.rfind('/') + 1) + "/src/app.ts,line=13,"));
  const std::string page = content("r.html");
  for (const char* const part :
       {"<svg", "Repeated at src/app.ts:13", "Delivery 2", "&lt;script&gt;$API_TOKEN"})
    CHECK(mentions(page, part));
  CHECK(page.find("<script") == std::string::npos);
  CHECK(page.find("abc123") == std::string::npos);
}

TEST_CASE("a consumer that breaks under the preload keeps its verdict", "[real]") {
  NEEDS("/usr/bin/python3 --version");
  TrialOptions options;
  options.command = {"/bin/sh", "-c",
                     R"(case $ACKBOARD_PYTHON_PRELOADS in *locate*) exit 1;; esac; exec /usr/bin/python3 "$0")",
                     example("webhook_naive.py")};
  options.settings = {{"webhook", "/webhook"}};
  options.jobs = 1;
  options.locates = true;
  options.fault = "kill after the charge of job 1";
  const TrialAnswer answer = run_trial(options);
  CHECK(answer.end == TrialEnd::tried);
  CHECK(verdict_line(answer) == "FAIL: this fault causes a duplicate charge.");
  CHECK(line_in(answer.rows.at(0), Role::repeated) == 0);
}

}  // namespace ackboard::trial::locations_test
