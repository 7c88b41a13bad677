#include "try/services/stateless_servers.hpp"

#include <boost/algorithm/string.hpp>
#include <expected>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "io/files/embedded.hpp"
#include "io/text/quoted_text.hpp"
#include "try/core/net/address.hpp"

namespace ackboard {
std::span<const EmbeddedFile> telemetry_files();
}  // namespace ackboard

namespace ackboard::trial {
namespace {

struct KnownTelemetry {
  std::vector<std::string> variables, sockets, hosts, targets;
  std::set<int> ports;
  std::map<std::string, std::string> headers, opt_outs;
};

const KnownTelemetry& known_telemetry() {
  static const KnownTelemetry known = [] {
    const auto file = nlohmann::json::parse(telemetry_files().front().text, nullptr, true, true);
    KnownTelemetry read;
    file.at("variables").get_to(read.variables);
    file.at("sockets").get_to(read.sockets);
    file.at("hosts").get_to(read.hosts);
    file.at("targets").get_to(read.targets);
    file.at("ports").get_to(read.ports);
    file.at("headers").get_to(read.headers);
    file.at("opt_outs").get_to(read.opt_outs);
    return read;
  }();
  return known;
}

bool fits_telemetry(const std::vector<std::string>& patterns, std::string_view text) {
  return std::ranges::any_of(patterns, [&](const std::string& each) { return matches_pattern(each, text); });
}

std::vector<std::string> stateless_entries(const TrialOptions& options) {
  std::vector<std::string> entries;
  boost::split(entries, options.setting("stateless"), boost::is_any_of(", "));
  std::erase(entries, "");
  return entries;
}

bool is_web_port(int port) { return port == 80 || port == 443; }

}  // namespace

const Variables& telemetry_opt_outs() { return known_telemetry().opt_outs; }

std::expected<void, std::string> check_stateless_option(const TrialOptions& options) {
  for (const std::string& entry : stateless_entries(options)) {
    if (entry.starts_with('/')) continue;
    const Url url(entry.find("://") == entry.npos ? "://" + entry : entry);
    if (!url.scheme.empty() || !url.rest.empty() || !url.credentials.empty() || url.host.empty() ||
        url.has_bad_port())
      return std::unexpected(
          "--stateless takes HOST:PORT, a remote HOST or the path of a Unix socket, without a scheme or a "
          "login, as in --stateless 127.0.0.1:4318");
    if (!url.port && is_loopback(url.host))
      return std::unexpected("--stateless " + in_quotes(entry) +
                             " would cover every server on this machine. Add the port");
  }
  return {};
}

StatelessServers::Address StatelessServers::address_in(const std::string& text, Basis basis) {
  const Url url(text.find("://") == text.npos ? "://" + text : text);
  if (url.host.empty()) return {url.rest, std::nullopt, basis};
  Address address{is_loopback(url.host) ? "localhost" : boost::to_lower_copy(url.host), url.port, basis};
  if (!url.port && basis != Basis::option) address.port = url.scheme == "http" ? 80 : 443;
  return address;
}

// The addresses in other variables are kept with Basis::none, because one gateway can hide several servers.
StatelessServers::StatelessServers(const TrialOptions& options) {
  for (const std::string& entry : stateless_entries(options))
    addresses_.push_back(address_in(entry, Basis::option));
  std::vector<std::pair<std::string, std::string>> variables = options.environment;
  for (const InheritedVariable& each : inherited_variables(options))
    variables.emplace_back(each.name, each.value);
  for (const auto& [name, value] : variables) {
    if (value.find("://") == value.npos && Url("://" + value).port.value_or(0) <= 0) continue;
    const bool is_telemetry = fits_telemetry(known_telemetry().variables, name);
    addresses_.push_back(address_in(value, is_telemetry ? Basis::telemetry : Basis::none));
  }
}

// A remote web server may share its IP address with a real API, unless it is a vendor's ingest host.
StatelessServers::Basis StatelessServers::basis_of(
    const std::string& name, int port, const std::function<bool(const std::string&)>& has_host) const {
  const auto is_named = [&](Basis basis) {
    return std::ranges::any_of(addresses_, [&](const Address& each) {
      const bool is_doubtful = basis == Basis::telemetry && is_web_port(port) &&
                               !fits_telemetry(known_telemetry().hosts, each.host);
      return each.basis == basis && !is_doubtful && !each.host.starts_with('/') &&
             each.port.value_or(port) == port && has_host(each.host);
    });
  };
  if (is_named(Basis::option)) return Basis::option;
  if (fits_telemetry(known_telemetry().hosts, name)) return Basis::telemetry;
  const bool is_telemetry = known_telemetry().ports.contains(port) || is_named(Basis::telemetry);
  return is_telemetry && !is_named(Basis::none) ? Basis::telemetry : Basis::none;
}

StatelessServers::Basis StatelessServers::basis_of_socket(const std::string& path) const {
  const auto is_same = [&](const std::string& other) {
    std::error_code missing;
    return other == path || (other.starts_with('/') && std::filesystem::equivalent(other, path, missing));
  };
  for (const Address& each : addresses_) {
    if (each.basis != Basis::none && is_same(each.host)) return each.basis;
  }
  return std::ranges::any_of(known_telemetry().sockets, is_same) ? Basis::telemetry : Basis::none;
}

// A name server does not learn the port, so an address counts only if it is the host's web server.
// A variable is no evidence, because its host may also serve an API whose address is in the code.
bool StatelessServers::has_host(const std::string& host) const {
  return fits_telemetry(known_telemetry().hosts, host) ||
         std::ranges::any_of(addresses_, [&](const Address& each) {
           return each.basis == Basis::option && each.host == host && is_web_port(each.port.value_or(443));
         });
}

bool StatelessServers::has_request(const std::string& host, const HttpRequest& request) const {
  const KnownTelemetry& known = known_telemetry();
  const std::optional<int> port = Url("://" + request.field("Host")).port;
  const auto is_named = [&](const Address& each) {
    return each.basis == Basis::option && each.host == host &&
           (!each.port || (port ? port == each.port : is_web_port(*each.port)));
  };
  const auto is_sent = [&](const auto& header) {
    const std::string value = request.field(header.first);
    return !value.empty() && matches_pattern(header.second, value);
  };
  return std::ranges::any_of(addresses_, is_named) || fits_telemetry(known.hosts, host) ||
         std::ranges::any_of(known.headers, is_sent) || fits_telemetry(known.targets, request.target);
}

}  // namespace ackboard::trial
