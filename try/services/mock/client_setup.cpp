#include "try/services/mock/client_setup.hpp"

#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/join.hpp>
#include <cstdlib>

#include "io/files/embedded.hpp"
#include "try/core/net/local_tls.hpp"
#include "try/core/url.hpp"
#include "try/process/external.hpp"
#include "try/process/preloads.hpp"
#include "try/services/stateless_servers.hpp"

namespace ackboard {
std::span<const EmbeddedFile> client_files();  // the folder clients
}

namespace ackboard::trial {
namespace {

std::string_view client_file(std::string_view name) {
  const std::span<const EmbeddedFile> files = client_files();
  return std::ranges::find(files, name, &EmbeddedFile::name)->text;
}

// A keystore in the format JKS with one trusted certificate. Without a password, Java reads no checksum.
std::string java_trust_store() {
  using namespace std::string_literals;
  const std::string certificate = authority_certificate();
  const std::string header = "\xfe\xed\xfe\xed\0\0\0\2\0\0\0\1"s, time(8, '\0');
  const std::string size{'\0', '\0', static_cast<char>(certificate.size() / 256),
                         static_cast<char>(certificate.size() % 256)};
  return header + "\0\0\0\2\0\5trial"s + time + "\0\5X.509"s + size + certificate;
}

void add_trust(Consumer& consumer, const GatewayAddress& gateway) {
  const std::string &authority = gateway.authority_file, files = gateway.folder + "/clients/";
  for (const char* const name : {"ACKBOARD_AUTHORITY", "SSL_CERT_FILE", "NODE_EXTRA_CA_CERTS",
                                 "REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE", "AWS_CA_BUNDLE", "DENO_CERT"})
    consumer.variables[name] = authority;
  consumer.prefixes["JAVA_TOOL_OPTIONS"] +=
      "-Djavax.net.ssl.trustStore=\"" + write_trial_file(files + "trust.jks", java_trust_store()) + "\" ";
  const std::string script = write_trial_file(files + "php_clients.php", client_file("php_clients"));
  write_trial_file(files + "ackboard.ini", "curl.cainfo=\"" + authority + "\"\nopenssl.cafile=\"" +
                                               authority + "\"\nauto_prepend_file=\"" + script + "\"\n");
  // An empty entry stands for PHP's own folder.
  const char* const inherited = std::getenv("PHP_INI_SCAN_DIR");
  consumer.variables["PHP_INI_SCAN_DIR"] = (inherited == nullptr ? "" : inherited) + (":" + files);
}

void add_proxy(Consumer& consumer, const TrialOptions& options, const GatewayAddress& gateway) {
  const std::string host = advertised_host(options), port = std::to_string(gateway.port);
  std::vector<std::string> direct{"localhost", "127.0.0.1", "0.0.0.0"}, ports{"80", "443"};
  for (const std::string& each : options.allowed_hosts) {
    if (const std::string name = Url("://" + each).host; is_host_name(name)) direct.push_back(name);
  }
  for (const MockedHost& each : gateway.hosts.all) ports.push_back(std::to_string(each.port));
  auto& variables = consumer.variables;
  // Ruby reads http_proxy for HTTPS too.
  variables["HTTPS_PROXY"] = variables["https_proxy"] = variables["HTTP_PROXY"] = variables["http_proxy"] =
      variables["ACKBOARD_GATEWAY"] = "http://127.0.0.1:" + port;
  variables["NO_PROXY"] = variables["no_proxy"] = variables["ACKBOARD_DIRECT_HOSTS"] =
      boost::join(direct, ",") + ",::1";
  variables["ACKBOARD_GATEWAY_PORTS"] = boost::join(ports, ",");
  std::string& java = consumer.prefixes["JAVA_TOOL_OPTIONS"];
  for (const char* const scheme : {"-Dhttp", "-Dhttps"})
    java.append(scheme).append(".proxyHost=" + host + " ").append(scheme).append(".proxyPort=" + port + " ");
  java += "-Dhttp.nonProxyHosts=" + boost::join(direct, "|") + " ";
}

// The private network needs no proxy, and cannot reach the one of a company.
void remove_proxy(Consumer& consumer) {
  for (const std::string name : {"http_proxy", "https_proxy", "all_proxy"}) {
    for (const std::string& spelling : {name, boost::to_upper_copy(name)}) {
      if (std::getenv(spelling.c_str()) != nullptr) consumer.variables[spelling] = "";
    }
  }
}

}  // namespace

void set_up_clients(Consumer& consumer, const TrialOptions& options, const GatewayAddress& gateway) {
  if (options.setting("isolate").empty()) {
    add_proxy(consumer, options, gateway);
  } else {
    remove_proxy(consumer);
  }
  consumer.variables.insert(telemetry_opt_outs().begin(), telemetry_opt_outs().end());  // also for --start
  if (gateway.hosts.all.empty()) return;
  add_trust(consumer, gateway);
  for (const std::string name : {"node_clients.cjs", "python_clients.py", "ruby_clients.rb"})
    add_preload(consumer, gateway.folder, name, client_file(name.substr(0, name.find('.'))));
}

}  // namespace ackboard::trial
