#include "try/protection/connection_errors.hpp"

#include <boost/algorithm/string.hpp>

#include "io/text/quoted_text.hpp"
#include "io/text/shell_words.hpp"
#include "try/core/url.hpp"
#include "try/process/view/file_tree.hpp"
#include "try/services/inherited/redirection.hpp"
#include "try/services/sql/database_kind.hpp"

namespace ackboard::trial {
namespace {

struct Replacement {
  ServerProduct product;
  std::array<int, 4> ports;
  std::string_view in_socket_name, option, variable;
};

constexpr std::array kReplacements{
    Replacement{
        ServerProduct::postgres, {5432, 5433, 6432}, ".s.PGSQL.", "--database temporary", "DATABASE_URL"},
    Replacement{ServerProduct::mysql, {3306, 3307}, "mysql", "--database temporary:mysql", "DATABASE_URL"},
    Replacement{ServerProduct::mongodb,
                {27017},
                "mongo",
                "--database mongodb://127.0.0.1:27017/test",
                "DATABASE_URL"},
    Replacement{ServerProduct::redis, {6379, 6380}, "redis", "--proxy redis=temporary", "REDIS_URL"},
    Replacement{ServerProduct::smtp, {25, 465, 587, 1025}, "smtp", "--smtp", "SMTP_HOST and SMTP_PORT"}};

constexpr std::array kRegistries{
    "registry.npmjs.org",     "registry.yarnpkg.com", "binaries.prisma.sh", "pypi.org",
    "files.pythonhosted.org", "proxy.golang.org",     "sum.golang.org",     "repo.maven.apache.org",
    "repo1.maven.org",        "services.gradle.org",  "rubygems.org",       "index.crates.io"};

bool is_registry(const std::string& host) { return std::ranges::count(kRegistries, host) > 0; }

const Replacement* replacement_for(const Destination& destination, ServerProduct product) {
  const auto* const found = std::ranges::find_if(kReplacements, [&](const Replacement& each) {
    if (product != ServerProduct::unknown) return each.product == product;
    return destination.socket.empty()
               ? std::ranges::count(each.ports, destination.port) > 0
               : boost::contains(fs::path(destination.socket).filename().string(), each.in_socket_name);
  });
  return found == kReplacements.end() ? nullptr : found;
}

std::string advice_on_api(const std::string& host, int port, const TrialOptions& options) {
  if (is_registry(host)) return "Download the dependencies and build before the trial.";
  if (host == "api.stripe.com" && options.setting("provider").empty())
    return "To mock that API, add --provider stripe.";
  return "To mock that API, add --mock " + host +
         (port == 80 || port == 443 ? "" : ":" + std::to_string(port)) + ".";
}

std::string advice_on_allowing(const std::string& server, bool may_be_stateless) {
  const std::string word = shell_word(server);
  return (may_be_stateless && !server.starts_with('@')
              ? "If that server holds no state, like a collector of logs, add --stateless " + word + ". "
              : "") +
         "To let the trial use the real server, add --allow-host " + word;
}

class ConnectionError {
 public:
  ConnectionError(Destination destination, const Caller& caller, const TrialOptions& options,
                  HostNames& names)
      : destination_(std::move(destination)), caller_(caller), options_(options) {
    std::vector<InheritedVariable> given;
    given.reserve(options.environment.size());
    for (const auto& [name, value] : options.environment) given.push_back({name, value, "--env"});
    std::vector<NamedServer> servers = inherited_servers(options);
    servers.append_range(named_servers(given, product_of_scheme(database_of(options).scheme)));
    for (const NamedServer& each : servers) {
      if (!destination_.is_at(each.location, names)) continue;
      variables_.insert(each.variable.title());
      product_ = std::max(product_, each.product);
      if (destination_.host.empty() && is_remote()) destination_.host = each.location.host;
    }
    for (const ServerLocation& each : locations_in(options.setting("database"))) {
      if (destination_.is_at(each, names)) product_ = product_of_scheme(database_of(options).scheme);
    }
    for (const auto& [name, address] : options.pairs("proxy")) {
      for (const ServerLocation& each : locations_in(address)) {
        if (destination_.is_at(each, names)) proxy_variable_ = name;
      }
    }
    for (const auto& [option, variable] :
         {std::pair("broker", options.setting("kafka").empty() ? "AMQP_URL" : "KAFKA_BROKERS"),
          std::pair("emulator", "AWS_ENDPOINT_URL")}) {
      for (const ServerLocation& each : locations_in(options.setting(option))) {
        if (destination_.is_at(each, names)) proxy_variable_ = variable;
      }
    }
    if (!destination_.host.empty() || !is_remote()) return;
    const std::vector<std::string> listed_names = HostNames::listed_for(destination_.address);
    if (listed_names.size() == 1) destination_.host = listed_names.front();
  }

  [[nodiscard]] std::string text(const MockedHosts& mocked) const {
    const std::string address = destination_.address.to_string(), advice = advice_on_replacing(mocked);
    std::string first = "Ackboard denied " + caller_.title() + "'s connection to " + server();
    if (is_remote() && has_name()) first += " (" + address + ")";
    if (!variables_.empty()) first += ", the server of " + listed({variables_.begin(), variables_.end()});
    return first + ". " + advice + (advice.empty() ? "" : " ") +
           (caller_.is_isolated && destination_.socket.empty()
                ? "With --isolate, your consumer can reach only mocks and proxies"
                : advice_on_allowing(server(), may_be_stateless()));
  }

 private:
  [[nodiscard]] bool is_remote() const {
    return destination_.socket.empty() && !destination_.address.is_loopback() &&
           !destination_.address.is_unspecified();
  }
  [[nodiscard]] bool may_be_stateless() const {
    return caller_.option.empty() && proxy_variable_.empty() && product_ == ServerProduct::unknown &&
           replacement_for(destination_, product_) == nullptr && !is_registry(destination_.host);
  }
  [[nodiscard]] bool has_name() const {
    return !destination_.host.empty() && destination_.host != destination_.address.to_string();
  }

  [[nodiscard]] std::string server() const {
    if (!destination_.socket.empty()) return destination_.socket;
    const asio::ip::address& address = destination_.address;
    const std::string host = has_name() && is_remote()        ? destination_.host
                             : address.is_v6() && is_remote() ? "[" + address.to_string() + "]"
                             : address.is_v6()                ? "127.0.0.1"
                                                              : address.to_string();
    return host + ":" + std::to_string(destination_.port);
  }

  [[nodiscard]] std::string advice_on_replacing(const MockedHosts& mocked) const {
    if (!proxy_variable_.empty())
      return "That bypasses the trial's proxy, so make " + caller_.title() + " read " + proxy_variable_ +
             " from the environment, and let no file override it.";
    if (const Replacement* const known = replacement_for(destination_, product_)) {
      const std::string reading = "make " + caller_.title() + " read " + std::string(known->variable);
      if (!replaced_products(options_).contains(known->product))
        return "To replace that server, add " + std::string(known->option) + ", and " + reading + ".";
      return "The trial has its own server, so " + reading +
             " from the environment, and let no file override it.";
    }
    const bool is_api = is_remote() && has_name() && product_ == ServerProduct::unknown;
    if (is_api && (caller_.option.empty() || is_registry(destination_.host))) {
      const char* const isolate = "its client ignores proxies, so add --isolate, which leads it to the mock.";
      if (mocked.find(destination_.host) != nullptr)
        return std::string("That host is mocked, but ") + isolate;
      const bool ignores_proxy = !mocked.all.empty() && !caller_.is_isolated;
      return advice_on_api(destination_.host, destination_.port, options_) +
             (ignores_proxy ? std::string(" But ") + isolate : "");
    }
    if (!caller_.option.empty() || !destination_.socket.empty()) return "";
    if (is_remote() && (destination_.port == 80 || destination_.port == 443))
      return "To mock an API, add --mock and its host name.";
    return "If it is a test server, add --proxy NAME=" + server() +
           ", and make your consumer read NAME_HOST and NAME_PORT.";
  }

  Destination destination_;
  const Caller& caller_;
  const TrialOptions& options_;
  std::set<std::string> variables_;  // those that name the server
  std::string proxy_variable_;       // it has the address of the server's proxy
  ServerProduct product_ = ServerProduct::unknown;
};

}  // namespace

std::string connection_error(Destination destination, const Caller& caller, const TrialOptions& options,
                             const MockedHosts& mocked, HostNames& names) {
  return ConnectionError(std::move(destination), caller, options, names).text(mocked);
}

std::string request_error(const std::string& authority, const TrialOptions& options) {
  const Url url("://" + authority);
  const std::string host = is_host_name(url.host) ? url.host : "HOST";
  return "Ackboard denied your consumer's connection to " +
         (is_host_name(url.host) ? host : "a host that is not mocked") + ". " +
         advice_on_api(host, url.port.value_or(443), options) + " " +
         (options.setting("isolate").empty()
              ? advice_on_allowing(host, !is_registry(host))
              : "If its requests are no effects, like telemetry, add --stateless " + host);
}

}  // namespace ackboard::trial
