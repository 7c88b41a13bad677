#include "try/process/spring/spring_variables.hpp"

#include <boost/algorithm/string.hpp>

#include "io/text/percent_coding.hpp"
#include "try/core/database_address.hpp"
#include "try/process/spring/properties.hpp"

namespace ackboard::trial {
namespace {

Variables environment_at(const SpringLaunch& launch) {
  Variables all = launch.given;
  all.insert(launch.own.begin(), launch.own.end());
  all.merge(given_variables({}));
  return all;
}

std::vector<std::string> arguments_at(const SpringLaunch& launch, const TrialOptions& options) {
  std::vector<std::string> words = launch_words(options);
  std::ranges::copy_if(options.command, std::back_inserter(words), [](const std::string& each) {
    return boost::contains(each, "spring.application.json=");  // the words have lost its quotes
  });
  for (std::string& word : words) {
    for (const auto& [placeholder, address] : launch.placeholders)
      boost::replace_all(word, placeholder, address);
  }
  return words;
}

// Keeps a URL's parameters, such as currentSchema, except those that belong to its server.
std::string portable_query(const std::string& query) {
  constexpr std::string_view kOfServer =
      " user password host port dbname socketfactory localsocket targetservertype channelbinding ";
  std::vector<std::string> parameters;
  boost::split(parameters, query, boost::is_any_of("?&"));
  std::erase_if(parameters, [&](const std::string& each) {
    const std::string name = relaxed_name(each.substr(0, each.find('=')));
    return name.empty() || each.starts_with("TC_") || boost::contains(name, "ssl") ||
           boost::contains(kOfServer, " " + name + " ");
  });
  return (parameters.empty() ? "" : "?") + boost::join(parameters, "&");
}

// "postgresql", "mysql", or an empty string for another product. Testcontainers has a name for each image.
std::string jdbc_product(const std::string& scheme) {
  for (const char* const name : {"postgres", "postgis", "pgvector", "timescaledb"}) {
    if (boost::contains(scheme, name)) return "postgresql";
  }
  return boost::contains(scheme, "mysql") || boost::contains(scheme, "mariadb") ? "mysql" : "";
}

// What comes before the host, or before the name in "jdbc:postgresql:shop".
std::string jdbc_scheme(const std::string& url) {
  const std::string head = url.substr(0, url.find_first_of("?;"));
  return head.substr(0, boost::contains(head, "://") ? head.find("://") : head.rfind(':'));
}

// The ports in a list of addresses or URLs, or the text itself if it is a number.
std::set<std::string> ports_named_in(const std::string& text) {
  std::set<std::string> parts, ports;
  if (!text.empty() && boost::all(text, boost::is_digit())) return {text};
  for (const std::string& each : boost::split(parts, text, boost::is_any_of(",/?; "))) {
    const std::string port = each.substr(each.rfind(':') + 1);
    if (port != each && !port.empty() && boost::all(port, boost::is_digit())) ports.insert(port);
  }
  return ports;
}

// "nodes[0]" and "NODES_0" belong to the list "nodes".
std::string without_list_index(const std::string& name) {
  return boost::trim_right_copy_if(name, !boost::is_alpha());
}

bool is_kafka_address(const std::string& name) {
  const std::string letters = relaxed_name(without_list_index(name));
  return letters.ends_with("bootstrapservers") || letters.ends_with("binderbrokers");
}

std::string first_path_part(const Url& url) {
  return url.rest.starts_with('/') ? percent_decoded(url.rest.substr(1, url.rest.find('?') - 1)) : "";
}

// The proxy named redis, or else the only one for Redis.
std::string redis_proxy_of(const Variables& own) {
  if (own.contains("REDIS_URL")) return own.at("REDIS_URL");
  std::set<std::string> urls;
  for (const auto& each : own) {
    if (each.second.starts_with("redis://")) urls.insert(each.second);
  }
  return urls.size() == 1 ? *urls.begin() : "";
}

class SpringRedirection {
 public:
  SpringRedirection(const std::vector<SpringDocument>& documents, const SpringLaunch& launch,
                    const TrialOptions& options)
      : launch_(launch), properties_(documents, environment_, arguments_at(launch, options)) {
    for (const auto& each : environment_) {
      if (each.first.starts_with("SPRING_")) names_.insert(each.first);
    }
    for (const Variables* const all : {&launch.own, &launch.placeholders}) {
      for (const auto& each : *all) proxy_ports_.merge(ports_named_in(each.second));
    }
  }

  void to_kafka(const std::string& address) {
    if (!stays("spring.kafka.bootstrap-servers")) set("spring.kafka.bootstrap-servers", address);
    for (const std::string& name : names_) {
      const std::string letters = relaxed_name(name);
      const bool is_of_quarkus = name.starts_with("mp.messaging.") || name.starts_with("kafka.");
      if (!(is_quarkus() && is_of_quarkus) &&
          !(letters.starts_with("spring") && boost::contains(letters, "kafka")))
        continue;
      if (is_kafka_address(name) && !stays(name)) set(without_list_index(name), address);
      if (letters.ends_with("securityprotocol")) set(name, "PLAINTEXT");
    }
  }

  // `addresses` outranks the other properties.
  void to_rabbitmq(const Url& url) {
    if (!to_server("spring.rabbitmq.", "addresses", url)) return;
    set("spring.rabbitmq.addresses", url.host + ":" + std::to_string(url.port.value_or(0)));
    set("spring.rabbitmq.virtual-host", first_path_part(url));
  }

  // Spring Boot 2 has the shorter prefix.
  void to_redis(const std::string& address) {
    const Url url(address);
    for (const std::string prefix : {"spring.data.redis.", "spring.redis."}) {
      if (!to_server(prefix, "url", url)) continue;
      replace(prefix + "url", address);
      if (!first_path_part(url).empty()) set(prefix + "database", first_path_part(url));
    }
  }

  // The JVM does not trust the certificate of the mock.
  void to_mail(const std::string& host, const std::string& port) {
    const std::string prefix = is_quarkus() ? "quarkus.mailer." : "spring.mail.";
    if (properties_.value_of(prefix + "host").empty() || is_given(prefix + "host")) return;
    set(prefix + "host", host);
    if (stays(prefix + "port")) return;
    set(prefix + "port", port);
    replace(prefix + "protocol", "smtp");
    for (const char* const name :
         {"ssl.enabled", "properties.mail.smtp.ssl.enable", "properties.mail.smtp.starttls.enable",
          "properties.mail.smtp.starttls.required"})
      replace(prefix + name, "false");
  }

  // The connections that spring-boot-docker-compose finds would outrank every property.
  void without_docker_compose() { set("spring.docker.compose.enabled", "false"); }

  void to_database(const DatabaseAddress& proxy) {
    for (const char* const name : {"spring.data.mongodb.uri", "spring.mongodb.uri"}) {
      if (proxy.scheme == "mongodb" && !stays(name)) replace(name, proxy.text());
    }
    if (jdbc_product(proxy.scheme).empty()) return;
    if (is_quarkus() && !has_own_data_source(proxy))
      redirect("quarkus.datasource.", "jdbc.url", "username", proxy);
    if (!properties_.value_of("spring.datasource.url").empty() || !has_own_data_source(proxy))
      redirect("spring.datasource.", "url", "username", proxy);
    for (const auto& [prefix, url, user] :
         std::array<std::array<std::string, 3>, 4>{{{"spring.datasource.hikari.", "jdbc-url", "username"},
                                                    {"spring.r2dbc.", "url", "username"},
                                                    {"spring.flyway.", "url", "user"},
                                                    {"spring.liquibase.", "url", "user"}}}) {
      if (!properties_.value_of(prefix + url).empty()) redirect(prefix, url, user, proxy);
    }
  }

  void to_free_port(const std::string& port) {
    set(is_quarkus() ? "quarkus.http.port" : "server.port", port);
    replace("management.server.port", "0");
  }

  // The properties that name MongoDB or a server of a proxied product, and no proxy.
  [[nodiscard]] std::vector<std::string> bypassing_properties() const {
    std::map<std::string, std::string> found;
    for (const std::string& name : names_) {
      const std::string value = properties_.value_of(name), list = without_list_index(name);
      // Only the shell knows the value of $NAME.
      if (!value.empty() && !boost::contains(value, "$") && names_server(name, value) && !reaches(name) &&
          !reaches(list))
        found[relaxed_name(name)] = name;
    }
    std::vector<std::string> names(found.size());
    std::ranges::transform(found, names.begin(), [](const auto& each) { return each.second; });
    return names;
  }

  Variables variables;

 private:
  [[nodiscard]] bool is_quarkus() const {
    return std::ranges::any_of(names_, [](const std::string& each) { return each.starts_with("quarkus."); });
  }

  [[nodiscard]] bool is_given(const std::string& property) const {
    return std::ranges::any_of(
        launch_.given, [&](const auto& each) { return relaxed_name(each.first) == relaxed_name(property); });
  }

  [[nodiscard]] bool reaches(const std::string& property) const {
    const std::set<std::string> ports = ports_named_in(properties_.value_of(property));
    return !ports.empty() && std::ranges::includes(proxy_ports_, ports);
  }

  [[nodiscard]] bool stays(const std::string& property) const {
    return is_given(property) || reaches(property);
  }

  // Whether the application builds its data source from other properties than Spring's.
  [[nodiscard]] bool has_own_data_source(const DatabaseAddress& proxy) const {
    return std::ranges::any_of(names_, [&](const std::string& name) {
      return !boost::icontains(name, "flyway") && !boost::icontains(name, "liquibase") &&
             ports_named_in(properties_.value_of(name)).contains(std::to_string(proxy.port.value_or(0)));
    });
  }

  [[nodiscard]] bool names_server(const std::string& name, const std::string& value) const {
    if (value.starts_with("jdbc:") || value.starts_with("r2dbc:"))
      return launch_.placeholders.contains("{database}") && !jdbc_product(jdbc_scheme(value)).empty();
    if (is_kafka_address(name)) return launch_.own.contains("KAFKA_BROKERS");
    const std::string letters = relaxed_name(without_list_index(name));
    if (value.starts_with("mongodb:") || value.starts_with("mongodb+")) return true;
    if (letters.ends_with("mongodbhost")) return !reaches(letters.substr(0, letters.size() - 4) + "port");
    if (!(boost::contains(letters, "redis") && !redis_proxy_of(launch_.own).empty()) &&
        !(boost::contains(letters, "rabbit") && launch_.own.contains("AMQP_URL")))
      return false;
    if (letters.ends_with("host") || letters.ends_with("port")) {
      const std::string prefix = letters.substr(0, letters.size() - 4);
      if (prefix.ends_with("virtual") || reaches(prefix + "url") || reaches(prefix + "addresses"))
        return false;
      return letters.ends_with("port") ? boost::all(value, boost::is_digit())
                                       : value != "localhost" && value != "127.0.0.1";
    }
    return letters.ends_with("nodes") || letters.ends_with("url") || letters.ends_with("addresses");
  }

  void set(const std::string& property, const std::string& value) {
    if (is_given(property)) return;
    std::string name = boost::to_upper_copy(property);
    std::erase(name, ']');
    std::ranges::replace_if(name, !boost::is_alnum(), '_');
    variables[name] = value;
    for (const auto& each : environment_) {  // the shell may have another spelling
      if (relaxed_name(each.first) == relaxed_name(property)) variables[each.first] = value;
    }
  }

  void replace(const std::string& property, const std::string& value) {
    if (!properties_.value_of(property).empty()) set(property, value);
  }

  void set_or_clear(const std::string& property, const std::string& value) {
    if (!value.empty() || !properties_.value_of(property).empty()) set(property, value);
  }

  bool to_server(const std::string& prefix, const std::string& whole_address, const Url& url) {
    if (is_given(prefix + whole_address) ||
        stays(prefix + (properties_.value_of(prefix + whole_address).empty() ? "port" : whole_address)))
      return false;
    set(prefix + "host", url.host);
    set(prefix + "port", std::to_string(url.port.value_or(0)));
    set_or_clear(prefix + "username", url.user());
    set_or_clear(prefix + "password", url.password());
    replace(prefix + "ssl.enabled", "false");
    return true;
  }

  // The settings for H2 or Testcontainers do not work with a plain URL.
  void replace_driver(const std::string& prefix, const std::string& driver) {
    const bool is_postgres = driver == "postgresql";
    for (const char* const name : {"driver-class-name", "hikari.driver-class-name"})
      replace(prefix + name, is_postgres           ? "org.postgresql.Driver"
                             : driver == "mariadb" ? "org.mariadb.jdbc.Driver"
                                                   : "com.mysql.cj.jdbc.Driver");
    for (const std::string& name : names_) {
      const std::string value = properties_.value_of(name);
      if (!relaxed_name(name).starts_with("springjpa")) continue;
      if (value.ends_with("H2Dialect"))
        set(name,
            is_postgres ? "org.hibernate.dialect.PostgreSQLDialect" : "org.hibernate.dialect.MySQLDialect");
      if (boost::iequals(value, "h2")) set(name, jdbc_product(driver));
    }
  }

  // The URL keeps its driver. One for another product stays, unless it is the in-memory default of a
  // developer.
  void redirect(const std::string& prefix, const std::string& url, const std::string& user,
                const DatabaseAddress& proxy) {
    const std::string old = properties_.value_of(prefix + url), product = jdbc_product(proxy.scheme);
    std::string scheme = old.empty() ? "jdbc:" + product : jdbc_scheme(old);
    const bool is_in_memory = boost::contains(old, ":h2:mem:");
    if (stays(prefix + url) || (!is_in_memory && jdbc_product(scheme) != product)) return;
    if (is_in_memory || boost::contains(scheme, ":tc:")) {
      const std::string driver = boost::contains(scheme, "mariadb") ? "mariadb" : product;
      scheme = scheme.substr(0, scheme.find(':') + 1) + driver;
      replace_driver(prefix, driver);
    }
    set(prefix + url,
        scheme + "://" + proxy.host + ":" + std::to_string(proxy.port.value_or(0)) + "/" +
            percent_encoded(proxy.name) +
            portable_query(old.substr(is_in_memory ? old.size() : std::min(old.size(), old.find('?'))) +
                           proxy.query));
    if (proxy.user.empty()) return;
    set(prefix + user, proxy.user);
    if (!proxy.password.empty()) set(prefix + "password", proxy.password);
  }

  const SpringLaunch& launch_;
  Variables environment_ = environment_at(launch_);
  SpringProperties properties_;
  std::set<std::string> names_ = properties_.names(), proxy_ports_;
};

// What a start would get, with one stand-in for all proxies.
SpringLaunch foreseen_launch(const TrialOptions& options, const Variables& database) {
  const std::string port = std::to_string(kStandInPort), address = "127.0.0.1:" + port;
  SpringLaunch launch{database, {{"{queue_port}", port}, {"{database_port}", port}}, {}};
  Variables& own = launch.own;
  if (database.contains("DATABASE_URL")) launch.placeholders["{database}"] = database.at("DATABASE_URL");
  if (!options.setting("kafka").empty()) own["KAFKA_BROKERS"] = own["KAFKA_BOOTSTRAP_SERVERS"] = address;
  if (!options.setting("queue").empty()) own["AMQP_URL"] = own["RABBITMQ_URL"] = "amqp://" + address;
  for (const auto& [name, server] : options.pairs("proxy")) {
    const std::string stem = boost::erase_last_copy(boost::to_upper_copy(name), "_URL");
    own[name] = own[stem + "_URL"] = launch.placeholders["{" + name + "}"] =
        boost::icontains(name + server, "redis") ? "redis://" + address : address;
    own[stem + "_HOST"] = "127.0.0.1";
    own[stem + "_PORT"] = launch.placeholders["{" + name + "_port}"] = port;
  }
  for (const auto& [name, fixed] : options.pairs("listen"))
    launch.placeholders["{" + name + "_port}"] = fixed;
  for (const auto& [name, given] : options.environment) {
    std::string& value = launch.given[name] = given;
    for (const auto& [placeholder, text] : launch.placeholders) boost::replace_all(value, placeholder, text);
  }
  return launch;
}

}  // namespace

Variables spring_variables(const std::vector<SpringDocument>& documents, const SpringLaunch& launch,
                           const TrialOptions& options) {
  const bool is_external = !options.setting("start").empty();
  if (is_external && documents.empty()) return {};  // the files in a container may lead to the proxies
  SpringRedirection redirection(documents, launch, options);
  const Variables& own = launch.own;
  const bool has_kafka = own.contains("KAFKA_BROKERS"), has_rabbitmq = own.contains("AMQP_URL");
  if (has_kafka) redirection.to_kafka(own.at("KAFKA_BROKERS"));
  if (has_rabbitmq) redirection.to_rabbitmq(Url(own.at("AMQP_URL")));
  if (const std::string redis = redis_proxy_of(own); !redis.empty()) redirection.to_redis(redis);
  if (launch.placeholders.contains("{database}"))
    redirection.to_database(DatabaseAddress(launch.placeholders.at("{database}")));
  if (own.contains("SMTP_HOST")) redirection.to_mail(own.at("SMTP_HOST"), own.at("SMTP_PORT"));
  if (!documents.empty() && (has_kafka || has_rabbitmq || !redis_proxy_of(own).empty() ||
                             launch.placeholders.contains("{database}")))
    redirection.without_docker_compose();
  // A listener often has a web server too, whose port the first process has taken.
  if (launch.is_second && (has_kafka || has_rabbitmq) && !is_external && !documents.empty() &&
      options.setting("ready").empty())
    redirection.to_free_port(own.at("PORT"));
  return std::move(redirection.variables);
}

std::vector<std::string> spring_warnings(const TrialOptions& options, const Variables& database) {
  if (!options.setting("isolate").empty()) return {};
  const std::vector<SpringDocument> documents = spring_documents(options);
  SpringLaunch launch = foreseen_launch(options, database);
  launch.given.merge(spring_variables(documents, launch, options));
  std::vector<std::string> warnings;
  for (const std::string& name : SpringRedirection(documents, launch, options).bypassing_properties()) {
    if (documents.empty() && !boost::istarts_with(name, "spring"))
      continue;  // it may be no Spring application
    warnings.push_back(
        "the Spring property " + name +
        " names a server without a proxy, so Ackboard will deny a connection to it. If it should name the "
        "trial's server, remove it or give it the proxy's address");
  }
  return warnings;
}

}  // namespace ackboard::trial
