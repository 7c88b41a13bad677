#include "try/process/spring/spring_variables.hpp"

#include <boost/algorithm/string.hpp>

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
    return name.empty() || boost::contains(name, "ssl") || boost::contains(kOfServer, " " + name + " ");
  });
  return (parameters.empty() ? "" : "?") + boost::join(parameters, "&");
}

// "postgresql", "mysql", or an empty string for another product.
std::string jdbc_product(const std::string& scheme) {
  if (boost::contains(scheme, "postgres")) return "postgresql";
  return boost::contains(scheme, "mysql") || boost::contains(scheme, "mariadb") ? "mysql" : "";
}

std::string first_path_part(const Url& url) {
  return url.rest.starts_with('/') ? percent_decoded(url.rest.substr(1, url.rest.find('?') - 1)) : "";
}

class SpringRedirection {
 public:
  SpringRedirection(const std::vector<SpringDocument>& documents, const SpringLaunch& launch,
                    const TrialOptions& options)
      : launch_(launch), properties_(documents, environment_, arguments_at(launch, options)) {}

  void to_kafka(const std::string& address) {
    if (is_given("spring.kafka.bootstrap-servers") || reaches(Url("://" + address).port)) return;
    set("spring.kafka.bootstrap-servers", address);
    for (const std::string& name : properties_.names()) {
      const std::string letters = relaxed_name(name);
      if (!letters.starts_with("spring") || !boost::contains(letters, "kafka")) continue;
      if (letters.ends_with("bootstrapservers") || letters.ends_with("binderbrokers")) set(name, address);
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

  void to_database(const DatabaseAddress& proxy) {
    if (jdbc_product(proxy.scheme).empty() || is_given("spring.datasource.url") || reaches(proxy.port))
      return;
    redirect("spring.datasource.", "url", "username", proxy);
    for (const auto& [prefix, url, user] :
         std::array<std::array<std::string, 3>, 4>{{{"spring.datasource.hikari.", "jdbc-url", "username"},
                                                    {"spring.r2dbc.", "url", "username"},
                                                    {"spring.flyway.", "url", "user"},
                                                    {"spring.liquibase.", "url", "user"}}}) {
      if (!properties_.value_of(prefix + url).empty() && !is_given(prefix + url))
        redirect(prefix, url, user, proxy);
    }
  }

  void to_free_port(const std::string& port) {
    set("server.port", port);
    replace("management.server.port", "0");
  }

  Variables variables;

 private:
  [[nodiscard]] bool is_given(const std::string& property) const {
    return std::ranges::any_of(
        launch_.given, [&](const auto& each) { return relaxed_name(each.first) == relaxed_name(property); });
  }

  [[nodiscard]] bool reaches(std::optional<int> port) const {
    std::set<std::string> names = properties_.names();
    for (const auto& each : environment_) {
      if (each.first.starts_with("SPRING_")) names.insert(each.first);
    }
    return std::ranges::any_of(names, [&](const std::string& name) {
      const std::string value = properties_.value_of(name), number = std::to_string(port.value_or(0));
      return boost::contains(value, ":" + number) || (value == number && boost::icontains(name, "port"));
    });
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
    if (is_given(prefix + whole_address) || is_given(prefix + "port") || reaches(url.port)) return false;
    set(prefix + "host", url.host);
    set(prefix + "port", std::to_string(url.port.value_or(0)));
    set_or_clear(prefix + "username", url.user());
    set_or_clear(prefix + "password", url.password());
    replace(prefix + "ssl.enabled", "false");
    return true;
  }

  // The URL keeps its driver. One for another product stays, unless it is the in-memory default of a
  // developer.
  void redirect(const std::string& prefix, const std::string& url, const std::string& user,
                const DatabaseAddress& proxy) {
    const std::string old = properties_.value_of(prefix + url), product = jdbc_product(proxy.scheme);
    std::string scheme = old.substr(0, old.find("://"));
    if (old.empty() || old.starts_with("jdbc:h2:mem:")) scheme = "jdbc:" + product;
    if (jdbc_product(scheme) != product) return;
    set(prefix + url, scheme + "://" + proxy.host + ":" + std::to_string(proxy.port.value_or(0)) + "/" +
                          as_url_part(proxy.name) +
                          portable_query(old.substr(std::min(old.size(), old.find('?'))) + proxy.query));
    if (proxy.user.empty()) return;
    set(prefix + user, proxy.user);
    if (!proxy.password.empty()) set(prefix + "password", proxy.password);
  }

  const SpringLaunch& launch_;
  Variables environment_ = environment_at(launch_);
  SpringProperties properties_;
};

// The proxy named redis, or else the only one for Redis.
std::string redis_proxy_of(const Variables& own) {
  if (own.contains("REDIS_URL")) return own.at("REDIS_URL");
  std::set<std::string> urls;
  for (const auto& each : own) {
    if (each.second.starts_with("redis://")) urls.insert(each.second);
  }
  return urls.size() == 1 ? *urls.begin() : "";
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
  // A listener often has a web server too, whose port the first process has taken.
  if (launch.is_second && (has_kafka || has_rabbitmq) && !is_external && !documents.empty() &&
      options.setting("ready").empty())
    redirection.to_free_port(own.at("PORT"));
  return std::move(redirection.variables);
}

}  // namespace ackboard::trial
