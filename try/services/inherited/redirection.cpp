#include "try/services/inherited/redirection.hpp"

#include "try/core/stand_in.hpp"
#include "try/services/proxy/proxy_variables.hpp"
#include "try/services/sql/database_kind.hpp"
#include "try/services/sql/sql_text.hpp"
#include "try/services/temporary_server.hpp"

namespace ackboard::trial {
namespace {

struct TrialServer {
  ServerProduct product;
  std::string variable;  // it has the address for a consumer or command
  std::string address;   // that the user gave; empty if Ackboard starts the server
  std::string port_placeholder;
};

std::vector<TrialServer> redirecting_servers(const TrialOptions& options) {
  std::vector<TrialServer> servers;
  const std::string broker = options.started_servers.contains("--broker") ? "" : options.setting("broker");
  if (!options.setting("queue").empty())
    servers.push_back({ServerProduct::rabbitmq, "AMQP_URL", broker, "{queue_port}"});
  if (!options.setting("kafka").empty())
    servers.push_back({ServerProduct::kafka, "KAFKA_BROKERS", broker, "{queue_port}"});
  for (const auto& [name, address] : options.pairs("proxy")) {
    const bool is_own = address == kTemporary || options.started_servers.contains(name);
    if (names_redis(name, proxied_url(address)))
      servers.push_back(
          {ServerProduct::redis, variable_stem(name) + "_URL", is_own ? "" : address, "{" + name + "_port}"});
  }
  return servers;
}

std::string redis_number_of(const NamedServer& server) {
  const std::string number = DatabaseAddress(server.variable.value).name;
  return number.empty() || server.location.port == 0 ? "0" : number;
}

std::string swapped_number(const std::string& number, const std::string& main_number) {
  return number == main_number ? "0" : number == "0" ? main_number : number;
}

// Decides which of the trial's servers an inherited address means.
class Redirection {
 public:
  explicit Redirection(const TrialOptions& options) : servers_(redirecting_servers(options)) {
    if (servers_.empty()) return;
    named_ = inherited_servers(options);
    for (const TrialServer& server : servers_) {
      for (const ServerLocation& each : locations_in(server.address)) meant_.emplace(each, &server);
    }
    for (const TrialServer& server : servers_)
      claim(server,
            [&](const NamedServer& each) { return each.prefix == variable_stem(server.variable) + "_"; });
    for (const TrialServer& server : servers_) claim(server, &NamedServer::has_standard_name);
    for (const TrialServer& server : servers_) {
      if (server.address.empty() && has_one_location(server.product))
        claim(server, [](const NamedServer& each) { return each.variable.is_loaded; });
    }
    drop_overridden(options);
  }

  [[nodiscard]] const std::vector<NamedServer>& named() const { return named_; }

  [[nodiscard]] const TrialServer* server_for(const NamedServer& each) const {
    const auto found = meant_.find(each.location);
    if (found == meant_.end()) return nullptr;
    const bool may_be_any = each.product == ServerProduct::unknown && each.form != NamedServer::Form::url;
    return may_be_any || each.product == found->second->product ? found->second : nullptr;
  }

  [[nodiscard]] const TrialServer* first_of(ServerProduct product) const {
    const auto found = std::ranges::find(servers_, product, &TrialServer::product);
    return found == servers_.end() ? nullptr : &*found;
  }

  [[nodiscard]] std::string main_number_of(const TrialServer& server) const {
    const auto main = std::ranges::find_if(
        named_, [&](const NamedServer& each) { return each.variable.name == server.variable; });
    return main == named_.end() ? "0" : redis_number_of(*main);
  }

 private:
  void claim(const TrialServer& server, const std::function<bool(const NamedServer&)>& means_it) {
    for (const NamedServer& each : named_) {
      if (each.product == server.product && means_it(each)) meant_.emplace(each.location, &server);
    }
  }

  [[nodiscard]] bool has_one_location(ServerProduct product) const {
    std::set<ServerLocation> locations;
    for (const NamedServer& each : named_) {
      if (each.product == product && each.variable.is_loaded) locations.insert(each.location);
    }
    return locations.size() == 1;
  }

  // Such a variable still shows what the others mean, but its value reaches no process.
  void drop_overridden(const TrialOptions& options) {
    std::set<std::string> titles, loaded;
    for (const InheritedVariable& each : inherited_variables(options)) {
      titles.insert(each.title());
      if (each.is_loaded) loaded.insert(each.name);
    }
    std::erase_if(named_, [&](const NamedServer& each) {
      const InheritedVariable& variable = each.variable;
      return !is_exportable(variable.name) || !titles.contains(variable.title()) ||
             (!variable.is_loaded && loaded.contains(variable.name));
    });
  }

  std::vector<TrialServer> servers_;
  std::vector<NamedServer> named_;
  std::map<ServerLocation, const TrialServer*> meant_;
};

std::string host_and_port_of(const Url& url) {
  return url.host + (url.port ? ":" + std::to_string(*url.port) : "");
}

// A queue and a cache stay in separate databases of Redis, unless the trial may use only one. REDIS_URL gets
// database 0, so that changes places with `main_number`.
std::string url_on_server(const NamedServer& old, const Url& server, const std::string& main_number) {
  if (old.product == ServerProduct::kafka)
    return (old.variable.value.starts_with("kafka:") ? "kafka://" : "") + host_and_port_of(server);
  const std::string start = server.scheme + "://" + server.credentials + host_and_port_of(server),
                    number = redis_number_of(old);
  if (old.product != ServerProduct::redis || server.rest.size() > 1 || number == main_number)
    return start + server.rest;
  return start + "/" + swapped_number(number, main_number);
}

void add_parts_of_server(const NamedServer& old, const Url& server, const std::string& main_number,
                         const std::vector<InheritedVariable>& inherited, Variables& variables) {
  variables[old.variable.name] = variables[old.prefix + "HOST"] = server.host;
  variables[old.prefix + "PORT"] = std::to_string(server.port.value_or(0));
  for (const InheritedVariable& each : inherited) {
    const std::string part = each.name.starts_with(old.prefix) ? each.name.substr(old.prefix.size()) : "";
    const std::string value = is_among(part, " USER USERNAME ")   ? server.user()
                              : is_among(part, " PASSWORD PASS ") ? server.password()
                              : is_among(part, " VHOST VIRTUAL_HOST DB DATABASE ")
                                  ? DatabaseAddress("://" + server.rest).name
                                  : "";
    if (is_among(part, " DB DATABASE ") && main_number != "0" && each.is_loaded)
      variables[each.name] = swapped_number(each.value, main_number);
    if (!value.empty()) variables[each.name] = value;
  }
}

}  // namespace

Variables broker_variables(const TrialOptions& options) {
  constexpr int kAmqpPort = 5672, kKafkaPort = 9092;
  const bool is_kafka = !options.setting("kafka").empty();
  if (!is_kafka && options.setting("queue").empty()) return {};
  Url broker(options.setting("broker").empty() ? "://" + stand_in_address() : options.setting("broker"));
  broker.port = broker.port.value_or(is_kafka ? kKafkaPort : kAmqpPort);
  const std::string address = host_and_port_of(broker),
                    url = "amqp://" + broker.credentials + address + broker.rest;
  if (is_kafka) return {{"KAFKA_BROKERS", address}, {"KAFKA_BOOTSTRAP_SERVERS", address}};
  return {{"AMQP_URL", url}, {"RABBITMQ_URL", url}, {"CELERY_BROKER_URL", url}};
}

Variables redirected_variables(const TrialOptions& options, const Variables& own) {
  const Redirection redirection(options);
  Variables variables;
  for (const NamedServer& each : redirection.named()) {
    const TrialServer* const server = redirection.server_for(each);
    if (server == nullptr || !own.contains(server->variable)) continue;
    const Url url = proxied_url(own.at(server->variable));
    if (each.form == NamedServer::Form::parts) {
      add_parts_of_server(each, url, redirection.main_number_of(*server), inherited_variables(options),
                          variables);
    } else {
      variables[each.variable.name] = each.form == NamedServer::Form::url
                                          ? url_on_server(each, url, redirection.main_number_of(*server))
                                          : host_and_port_of(url);
    }
  }
  return variables;
}

std::set<ServerProduct> replaced_products(const TrialOptions& options) {
  std::set<ServerProduct> products{product_of_scheme(database_of(options).scheme)};
  for (const TrialServer& each : redirecting_servers(options)) products.insert(each.product);
  for (const auto& [name, address] : options.pairs("proxy"))
    products.insert(product_of_scheme(Url(address).scheme));
  if (!options.setting("smtp").empty()) products.insert(ServerProduct::smtp);
  products.erase(ServerProduct::unknown);
  return products;
}

}  // namespace ackboard::trial
