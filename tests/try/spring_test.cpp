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

TEST_CASE("Quarkus gets the database and each Kafka channel, in its packaged profile") {
  const Application shop(Variables{{"application.properties", R"(
%prod.quarkus.datasource.jdbc.url=jdbc:postgresql://db/shop?currentSchema=inventory
quarkus.datasource.jdbc.url=jdbc:postgresql://localhost/other
%dev.quarkus.datasource.jdbc.url=jdbc:postgresql://localhost/dev
mp.messaging.incoming.new-orders.bootstrap.servers=kafka:9092
)"}});
  CHECK(shop.variable("QUARKUS_DATASOURCE_JDBC_URL") ==
        "jdbc:postgresql://127.0.0.1:4004/shop_test?currentSchema=inventory");
  CHECK(shop.variable("QUARKUS_DATASOURCE_USERNAME") == "tester");
  CHECK(shop.variable("MP_MESSAGING_INCOMING_NEW_ORDERS_BOOTSTRAP_SERVERS") == "127.0.0.1:4001");
  CHECK(Application({}).variable("QUARKUS_DATASOURCE_JDBC_URL") == "unset");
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

TEST_CASE("the command and --env outrank Spring's variables") {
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
  // Spring Boot can put a launch script before the archive.
  REQUIRE(works("(echo '#!/bin/sh' | cat - " + folder + "/shop.jar > " + folder + "/launched.jar)"));
  shop.options.command = {"java", "-jar", folder + "/launched.jar"};
  CHECK(shop.variable(kUrl).ends_with("/shop_test?b=c"));
  shop.options.command = {"java", "-jar", folder + "/damaged.jar"};
  CHECK(shop.variable(kUrl).ends_with("/shop_test"));
}

TEST_CASE("each Spring property is redirected on its own") {
  const Application shop(Variables{{"application.properties", R"(
spring.datasource.url=jdbc:postgresql://localhost:${PGPORT}/shop
spring.flyway.url=jdbc:postgresql://db:40041/shop
spring.kafka.bootstrap-servers=${KAFKA_BROKERS}
spring.kafka.producer.bootstrap-servers[0]=kafka:9092
spring.rabbitmq.port=4002
spring.rabbitmq.addresses=rabbit:5672
shop.cache=${REDIS_URL}
)"}});
  CHECK(shop.variable(kUrl) == "unset");
  CHECK(shop.variable("SPRING_FLYWAY_URL") == "jdbc:postgresql://127.0.0.1:4004/shop_test");
  CHECK(shop.variable("SPRING_KAFKA_BOOTSTRAP_SERVERS") == "unset");
  CHECK(shop.variable("SPRING_KAFKA_PRODUCER_BOOTSTRAP_SERVERS") == "127.0.0.1:4001");
  CHECK(shop.variable("SPRING_RABBITMQ_ADDRESSES") == "127.0.0.1:4002");
  CHECK(shop.variable("SPRING_DATA_REDIS_PORT") == "4003");
}

TEST_CASE("Spring's mail goes to the mock, Docker Compose stays off, and MongoDB gets a warning") {
  Application shop(Variables{{"application.properties", R"(
spring.mail.host=mail.invalid
spring.mail.properties.mail.smtp.starttls.enable=true
spring.data.mongodb.uri=mongodb://mongo.invalid/shop
)"}});
  CHECK(shop.variable("SPRING_MAIL_HOST") == "unset");
  shop.launch.own.insert(
      {{"SMTP_URL", "smtp://127.0.0.1:4006"}, {"SMTP_HOST", "127.0.0.1"}, {"SMTP_PORT", "4006"}});
  CHECK(shop.variable("SPRING_MAIL_HOST") == "127.0.0.1");
  CHECK(shop.variable("SPRING_MAIL_PORT") == "4006");
  CHECK(shop.variable("SPRING_MAIL_PROPERTIES_MAIL_SMTP_STARTTLS_ENABLE") == "false");
  CHECK(shop.variable("SPRING_DOCKER_COMPOSE_ENABLED") == "false");
  CHECK(spring_warnings(shop.options, {}).at(0).find("spring.data.mongodb.uri") != std::string::npos);
  CHECK(spring_warnings(shop.options, {{"DATABASE_URL", "mongodb://127.0.0.1:1/shop_test"}}).empty());
}

TEST_CASE("a warning names each Spring property that bypasses the proxies") {
  Application shop(Variables{{"application.properties", R"(
spring.datasource.url=jdbc:postgresql://db/shop
spring.data.redis.host=cache
spring.data.redis.sentinel.nodes=cache:26379
spring.kafka.producer.bootstrap-servers[0]=kafka:9092
audit.url=jdbc:postgresql://db/audit
reports.url=jdbc:postgresql://localhost:${PGPORT:5432}/shop
)"}});
  shop.options.settings["kafka"] = "payments";
  shop.options.add_pair("proxy", "redis=temporary");
  shop.options.command.emplace_back("-Dspring.flyway.url=jdbc:postgresql:shop");
  shop.options.command.emplace_back("--spring.kafka.bootstrap-servers=kafka:9092");
  shop.options.command.emplace_back("--spring.kafka.admin.bootstrap-servers=localhost:{queue_port}");
  shop.options.environment.emplace_back("SPRING_APPLICATION_JSON",
                                        R"({"spring": {"liquibase.url": "jdbc:postgresql://db/shop"}})");
  std::string names;
  for (const std::string& each :
       spring_warnings(shop.options, {{"DATABASE_URL", "postgres://127.0.0.1:1/test"}, {"PGPORT", "1"}}))
    names += each.substr(0, each.find(" names")).substr(std::string_view("the Spring property").size());
  CHECK(names ==
        " audit.url spring.data.redis.sentinel.nodes spring.flyway.url spring.kafka.bootstrap-servers "
        "spring.liquibase.url");
}

TEST_CASE("Spring's files have Spring's order, names and imports") {
  const std::string url = "spring.datasource.url: jdbc:postgresql://db/a?from=";
  Application shop({{"in/application.properties", url + "properties"},
                    {"in/application.yml", url + "yaml"},
                    {"in/my-shop.yml", url + "name"},
                    {"in/my-shop-ci.yml", url + "ci\nspring.config.import: optional:classpath:/db/first.yml"},
                    {"in/db/first.yml", "spring.config.import: [first.yml, second.properties]"},
                    {"in/db/second.properties", url + "import"}});
  const std::string folder = shop.guard.folder();
  REQUIRE(works("python3 -m zipfile -c " + folder + "/shop.jar " + folder + "/in"));
  for (const char* const place : {"/in", "/shop.jar"}) {
    shop.options.command = {"java", "-cp", folder + place};
    CHECK(shop.variable(kUrl).ends_with("=properties"));
    shop.options.command.emplace_back("--spring.config.name=my-shop");
    CHECK(shop.variable(kUrl).ends_with("=name"));
    shop.options.command.emplace_back("--spring.profiles.active=ci");
    CHECK(shop.variable(kUrl).ends_with("=import"));
    shop.options.command.push_back("--spring.config.import=file:" + folder + "/in/application.yml");
    CHECK(shop.variable(kUrl).ends_with("=yaml"));
  }
}

TEST_CASE("a Spring URL without a server gets the proxy, and a driver for it") {
  Application shop(Variables{{"application.properties", R"(
spring.datasource.url=${SHOP_URL}
spring.datasource.driverClassName=org.h2.Driver
spring.jpa.database-platform=org.hibernate.dialect.H2Dialect
)"}});
  for (const char* const url : {"jdbc:postgresql:shop", "jdbc:tc:postgresql:16:///shop?TC_DAEMON=true",
                                "jdbc:h2:mem:shop;MODE=MySQL"}) {
    shop.launch.given["SHOP_URL"] = url;
    CHECK(shop.variable(kUrl) == "jdbc:postgresql://127.0.0.1:4004/shop_test");
  }
  CHECK(shop.variable("SPRING_DATASOURCE_DRIVER_CLASS_NAME") == "org.postgresql.Driver");
  CHECK(shop.variable("SPRING_JPA_DATABASE_PLATFORM") == "org.hibernate.dialect.PostgreSQLDialect");
  shop.launch.given["SHOP_URL"] = "jdbc:sqlite:postgres.db";
  CHECK(shop.variable(kUrl) == "unset");
}

}  // namespace ackboard::trial::spring_test
