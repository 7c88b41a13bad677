#include <fstream>

#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/temporary_folder.hpp"
#include "try/protection/allowed_servers.hpp"
#include "try/services/inherited/redirection.hpp"
#include "try/services/sql/database_kind.hpp"
#include "try/services/sql/script_variables.hpp"

namespace ackboard::trial::inherited_test {

// Gives the test an empty environment and working directory.
class Shell {
 public:
  Shell() {
    std::filesystem::current_path(folder_.path());
    std::ofstream(".env") << "# Local settings\n";
    replace_environment({{"PATH", variables_["PATH"]}});
  }
  ~Shell() {
    std::filesystem::current_path(directory_);
    replace_environment(variables_);
  }
  Shell(const Shell&) = delete;
  Shell& operator=(const Shell&) = delete;

  // Exports the variable if there is no file.
  static void set(const std::string& name, const std::string& value, const std::string& file = ".env") {
    if (file.empty()) setenv(name.c_str(), value.c_str(), 1);
    if (!file.empty()) std::ofstream(file, std::ios::app) << name << '=' << value << '\n';
  }

  [[nodiscard]] Variables given() const {
    const auto list = script_environment(options, database_of(options), ScriptVariables::all_of_env);
    return {list.begin(), list.end()};
  }

  [[nodiscard]] bool denies(std::uint16_t port, const char* address = "127.0.0.1",
                            const Caller& caller = {}) const {
    HostNames names(folder_.path());
    return !AllowedServers(options, names)
                .has({unmapped_address(asio::ip::make_address(address)), port}, caller);
  }

  // The consumer must go through the proxy, where it meets the faults.
  [[nodiscard]] bool is_only_for_commands(std::uint16_t port) const {
    return denies(port) && !denies(port, "127.0.0.1", {"setup"});
  }

  TrialOptions options;

 private:
  static void replace_environment(const Variables& variables) {
    for (const auto& [name, value] : given_variables({})) unsetenv(name.c_str());
    for (const auto& [name, value] : variables) set(name, value, "");
  }

  TemporaryFolder folder_;
  std::filesystem::path directory_ = std::filesystem::current_path();
  Variables variables_ = given_variables({});
};

TEST_CASE("each inherited address of the application's Redis leads to the trial's") {
  Shell shell;
  shell.options.add_pair("proxy", "redis=127.0.0.1:7000");
  for (const auto& [name, value] :
       Variables{{"REDIS_HOST", "localhost"},
                 {"REDIS_PORT", "7001"},
                 {"CELERY_RESULT_BACKEND", "rediss://:p@ss@10.0.0.1/2?ssl_cert_reqs=none"},
                 {"JOBS", "redis://${REDIS_HOST}:${REDIS_PORT:-6379}/3"},
                 {"LOCKS", "[::1]:7001"},
                 {"BULL_HOST", "127.0.0.1"},
                 {"BULL_PORT", "7001"},
                 {"CACHE_URL", "redis://localhost:7002"},
                 {"AMQP_URL", "amqp://localhost"}})
    Shell::set(name, value);
  Variables given = shell.given();
  CHECK(given["CELERY_RESULT_BACKEND"] == "redis://127.0.0.1:7000/2");
  CHECK(given["JOBS"] == "redis://127.0.0.1:7000/3");
  CHECK(given["LOCKS"] == "127.0.0.1:7000");
  CHECK(given["BULL_PORT"] == "7000");
  CHECK(given.count("CACHE_URL") + given.count("AMQP_URL") == 0);
  for (const char* const address : {"127.0.0.1", "::1", "::ffff:127.0.0.1"})
    CHECK(shell.denies(7001, address));
  CHECK(shell.denies(6379, "10.0.0.1"));
  CHECK(shell.denies(7002));
  CHECK(shell.is_only_for_commands(7000));
}

TEST_CASE("a trial on one database of the developer's Redis stays in that database") {
  Shell shell;
  shell.options.add_pair("proxy", "redis=redis://localhost:6379/15");
  Shell::set("JOBS", "redis://127.0.0.1/0");
  CHECK(shell.given()["JOBS"] == "redis://localhost:6379/15");
  CHECK(shell.is_only_for_commands(6379));
}

TEST_CASE("variables share a database of the trial's Redis only if they shared one before") {
  Shell shell;
  shell.options.add_pair("proxy", "redis=127.0.0.1:7000");
  for (const char* const name : {"REDIS_URL", "SESSIONS"}) Shell::set(name, "redis://localhost/1");
  Shell::set("JOBS", "redis://localhost/0");
  Shell::set("REDIS_HOST", "localhost");
  Shell::set("REDIS_DB", "1");
  CHECK(shell.given()["REDIS_DB"] == "0");
  CHECK(shell.given()["SESSIONS"] == shell.given()["REDIS_URL"]);
  CHECK(shell.given()["JOBS"] == shell.given()["REDIS_URL"] + "/1");
}

TEST_CASE("two Redis servers keep their own variables") {
  Shell shell;
  shell.options.add_pair("proxy", "redis=127.0.0.1:7000");
  shell.options.add_pair("proxy", "CACHE_URL=redis://127.0.0.1:7001");
  for (const char* const name : {"CACHE_URL", "SESSIONS"}) Shell::set(name, "redis://cache");
  Shell::set("BROKER_URL", "redis://queue");
  CHECK(shell.given()["SESSIONS"] == "redis://127.0.0.1:7001");
  CHECK(shell.given()["BROKER_URL"] == "redis://127.0.0.1:7000");
}

TEST_CASE("a temporary server replaces the only inherited one, whatever its variable is called") {
  Shell shell;
  shell.options.add_pair("proxy", "redis=temporary");
  Shell::set("JOBS", "redis://localhost/1");
  CHECK(shell.given()["JOBS"] == "redis://127.0.0.1:1/1");
  CHECK(shell.denies(6379));
}

TEST_CASE("the parts of a broker's address include its login") {
  Shell shell;
  shell.options.settings = {{"queue", "pay"}, {"broker", "amqp://tester:word@127.0.0.1:7000/test"}};
  for (const std::string part : {"HOST", "USER", "PASSWORD", "VHOST", "MANAGEMENT_HOST"})
    Shell::set("RABBITMQ_" + part, "mine");
  Variables given = shell.given();
  CHECK(given["RABBITMQ_PORT"] + given["RABBITMQ_USER"] + given["RABBITMQ_PASSWORD"] +
            given["RABBITMQ_VHOST"] ==
        "7000testerwordtest");
  CHECK_FALSE(given.contains("RABBITMQ_MANAGEMENT_HOST"));
}

TEST_CASE("a server is denied unless an option names it") {
  Shell shell;
  shell.options.settings["database"] = "postgres://127.0.0.1/shop_test";
  shell.options.settings["payload"] = R"({"callback": "http://127.0.0.1:5432"})";
  Shell::set("DATABASE_URL", "postgres://localhost/shop");
  Shell::set("AUDIT_URL", "postgres://127.0.0.1:5432/audit");
  REQUIRE(shell.denies(5432));
  shell.options.environment = {
      {"AUDIT", "jdbc:postgresql://localhost/audit"}, {"AUDIT_HOST", "localhost"}, {"AUDIT_PORT", "5432"}};
  CHECK(shell.denies(5432));
  shell.options.allowed_hosts = {"[::1]:5432"};
  CHECK_FALSE(shell.denies(5432));
  CHECK(shell.denies(5433));
  CHECK(shell.denies(5432, "192.0.2.10"));
}

std::string any_of(Dice& dice, std::initializer_list<const char*> texts) {
  return std::data(texts)[dice.below(texts.size())];
}

std::string random_name(Dice& dice) {
  std::string name =
      any_of(dice, {"DATABASE_", "DB_", "PG", "POSTGRES_", "MYSQL_", "MONGODB_", "REDIS_", "CELERY_BROKER_",
                    "RABBITMQ_", "KAFKA_", "SMTP_", "SENTRY_", "SPRING_DATASOURCE_", "SPRING_DATA_REDIS_",
                    "AWS_ENDPOINT_", "APP_", "a.", "_"});
  return name +=
         any_of(dice, {"URL", "URL", "URI", "DSN", "HOST", "PORT", "NAME", "PASSWORD", "BROKERS", "ENV", ""});
}

std::string random_value(Dice& dice) {
  if (dice.one_in(40)) return std::string(60'000, dice.one_of({'a', '/', '$', ':'}));
  if (dice.one_in(4))
    return any_of(dice, {"", "temporary", "7001", "99999999999", "localhost", "host=a dbname=b port=", "${",
                         "$", "${DB_URL}", "${A:-", "\"", "\xff\xfe", "{database}", "{\"a\": \"://\"}",
                         "a:1,,b:", "sqlite:///db.sqlite3"});
  std::string url =
      any_of(dice, {"postgres://", "jdbc:postgresql://", "mysql+pymysql://", "mongodb://", "mongodb+srv://",
                    "redis://", "unix://", "amqps://", "https://", "://", ""});
  url += any_of(dice, {"", "", "user@", "user:p@ss/word@", ":%zz@"});
  url += any_of(dice, {"localhost", "127.0.0.1:7001", "[::1]:7002", "", "[", "localhost:-1",
                       "localhost:7001,localhost:7002"});
  url += any_of(dice, {"", "/", "/0", "/shop", "/shop_test", "/a/b?host=/tmp&port=x", "?%"});
  return dice.one_in(6) ? url.substr(0, dice.below(url.size() + 1)) : url;
}

TEST_CASE("no environment breaks the checks before a trial, and none of it keeps a replaced address",
          "[slow]") {
  for (std::uint64_t seed = 1; seed <= 150; ++seed) {
    INFO("seed " << seed);
    Dice dice(seed);
    Shell shell;
    for (std::uint64_t count = dice.below(12); count > 0; --count) {
      const std::string name = random_name(dice), value = random_value(dice);
      Shell::set(name, value, any_of(dice, {"", "", ".env", ".env.production"}));
    }
    TrialOptions& options = shell.options;
    options.settings[any_of(dice, {"webhook", "queue", "kafka", "enqueue"})] = "/pay";
    options.settings["database"] = any_of(
        dice, {"temporary", "temporary", "mysql://127.0.0.1:1/test", "mongodb://127.0.0.1:1/test", "temp"});
    const bool takes_sql = !options.setting("database").starts_with("mongodb");
    options.settings[any_of(dice, {"setup", "migrate"})] =
        takes_sql ? any_of(dice, {"select 1", "$APP_URL/*.sql", "true"}) : "true";
    std::vector<std::string> arguments{"try", "--proxy",
                                       "redis=" + any_of(dice, {"temporary", "127.0.0.1:1"})};
    for (const auto& [name, value] : options.settings)
      arguments.insert(arguments.end(), {"--" + name, value});
    options.add_pair("proxy", arguments[2]);
    const auto& [name, value] = options.environment.emplace_back("EXTRA_URL", random_value(dice));
    arguments.insert(arguments.end(), {"--env", std::string(name).append("=").append(value),
                                       any_of(dice, {"--smtp", "--isolate", "--quick"})});

    const testing::Answer answer = testing::ackboard_says(arguments);  // without a command, no server starts
    INFO(answer.error);
    CHECK(answer.status == 2);
    CHECK(answer.error.find("after --") != std::string::npos);

    Shell::set("REDIS_URL", "redis://localhost:7003/0", "");
    Shell::set("JOBS", "redis://127.0.0.1:7003/1", any_of(dice, {"", ".env"}));
    CHECK(shell.given()["JOBS"] == "redis://127.0.0.1:1/1");
    CHECK(shell.denies(7003));
  }
}

}  // namespace ackboard::trial::inherited_test
