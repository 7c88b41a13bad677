#include "tests/try/programs.hpp"
#include "try/process/preloads.hpp"
#include "try/process/processes.hpp"
#include "try/process/spring/spring_variables.hpp"

namespace ackboard::trial::spring_test {

struct Application {
  ProcessGuard guard;
  TrialOptions options;
  SpringLaunch launch{
      {{"KAFKA_BROKERS", "127.0.0.1:4001"},
       {"AMQP_URL", "amqp://guest:word@127.0.0.1:4002/%2F"},
       {"REDIS_URL", "redis://127.0.0.1:4003"},
       {"PGPORT", "4004"},
       {"PORT", "4005"}},
      {{"{database}", "postgres://tester@127.0.0.1:4004/shop_test"}, {"{database_port}", "4004"}},
      {}};

  explicit Application(const Variables& files) {
    for (const auto& [name, text] : files) write_trial_file(guard.folder() + "/" + name, text);
    options.command = {"java", "-cp", guard.folder(), "Shop"};
  }

  [[nodiscard]] std::string variable(const std::string& name) const {
    const Variables all = spring_variables(spring_documents(options), launch, options);
    return all.contains(name) ? all.at(name) : "unset";
  }
};

constexpr const char* kUrl = "SPRING_DATASOURCE_URL";

TEST_CASE("Spring's variables lead to the proxies, and keep the application's schema") {
  Application shop(Variables{{"application.yml", R"(
version: @project.version@
spring:
  datasource: {url: "jdbc:postgresql://db/shop?sslmode=require&currentSchema=${SHOP_SCHEMA:billing}"}
  flyway.url: jdbc:postgresql://db/shop
  kafka.consumer.bootstrap-servers: [a, b]
  data.redis.password: word
loop: &self [*self]
)"}});
  CHECK(shop.variable(kUrl) == "jdbc:postgresql://127.0.0.1:4004/shop_test?currentSchema=billing");
  CHECK(shop.variable("SPRING_DATASOURCE_USERNAME") == "tester");
  CHECK(shop.variable("SPRING_FLYWAY_URL") == "jdbc:postgresql://127.0.0.1:4004/shop_test");
  CHECK(shop.variable("SPRING_LIQUIBASE_URL") == "unset");
  CHECK(shop.variable("SPRING_KAFKA_CONSUMER_BOOTSTRAP_SERVERS") == "127.0.0.1:4001");
  CHECK(shop.variable("SPRING_RABBITMQ_ADDRESSES") == "127.0.0.1:4002");
  CHECK(shop.variable("SPRING_RABBITMQ_VIRTUAL_HOST") == "/");
  CHECK(shop.variable("SPRING_DATA_REDIS_PORT") == "4003");
  CHECK(shop.variable("SPRING_DATA_REDIS_PASSWORD").empty());
  CHECK(shop.variable("SERVER_PORT") == "unset");
  shop.launch.is_second = true;
  CHECK(shop.variable("SERVER_PORT") == "4005");
}

TEST_CASE("a Spring application that reaches a proxy keeps its settings") {
  const std::string url = "spring.datasource.url = jdbc\\:postgresql://localhost:${PGPORT:5432}/shop\n";
  Application shop(
      {{"application.properties", "#---\nspring.config.activate.on-profile=ci & !(a | b)\n" + url},
       {"application-trial.properties", url}});
  for (const std::string profiles : {"", "ci,b", "ci", "b,trial"}) {
    shop.launch.given["SPRING_PROFILES_ACTIVE"] = profiles;
    CHECK((shop.variable(kUrl) == "unset") == (profiles == "ci" || profiles == "b,trial"));
    CHECK(shop.variable("SPRING_KAFKA_BOOTSTRAP_SERVERS") == "127.0.0.1:4001");
  }
}

TEST_CASE("--env and the command outrank Spring's variables") {
  Application shop({});
  shop.launch.given = {{"SPRING_KAFKA_BOOTSTRAPSERVERS", "mine"}, {"SPRING_DATASOURCE_USERNAME", "mine"}};
  CHECK(shop.variable("SPRING_KAFKA_BOOTSTRAP_SERVERS") == "unset");
  CHECK(shop.variable("SPRING_DATASOURCE_USERNAME") == "unset");
  CHECK(shop.variable(kUrl) != "unset");
  shop.options.command.emplace_back("--shop.url=jdbc:postgresql://localhost:{database_port}/shop");
  CHECK(shop.variable(kUrl) == "unset");
}

TEST_CASE("Spring's files are read from a jar, and a damaged jar has none") {
  Application shop({{"in/application.properties", "spring.datasource.url=jdbc:postgresql://db/a?b=c"},
                    {"damaged.jar", "PK\5\6" + std::string(30, '\xff')}});
  const std::string folder = shop.guard.folder();
  REQUIRE(works("python3 -m zipfile -c " + folder + "/shop.jar " + folder + "/in"));
  shop.options.command = {"sh", "-c", "exec java -jar " + folder + "/shop.jar"};
  CHECK(shop.variable(kUrl).ends_with("/shop_test?b=c"));
  shop.options.command = {"java", "-jar", folder + "/damaged.jar"};
  CHECK(shop.variable(kUrl).ends_with("/shop_test"));
}

}  // namespace ackboard::trial::spring_test
