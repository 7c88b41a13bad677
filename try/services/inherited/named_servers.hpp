// Finds the servers that variables name: in a URL, in a list of HOST:PORT, or in a pair such as DB_HOST and
// DB_PORT.
#pragma once

#include "try/process/environment.hpp"

namespace ackboard::trial {

enum class ServerProduct : std::uint8_t { unknown, postgres, mysql, mongodb, redis, rabbitmq, kafka, smtp };

// All spellings of this machine's usual address give the host "localhost".
struct ServerLocation {
  ServerLocation(std::string given_host, int given_port);

  std::string host;  // or the path of a Unix socket, whose port is 0
  int port;

  friend auto operator<=>(const ServerLocation&, const ServerLocation&) = default;
};

struct NamedServer {
  enum class Form : std::uint8_t { url, list, parts };

  InheritedVariable variable;  // with ${NAME} expanded
  Form form;
  std::string prefix;  // "REDIS_" for REDIS_URL and REDIS_HOST
  ServerProduct product;
  ServerLocation location;

  // Whether the name means the application's main server of that product, as REDIS_URL does and CACHE_URL
  // need not.
  [[nodiscard]] bool has_standard_name() const;
};

ServerProduct product_of_scheme(const std::string& scheme);

// Of two variables with one name, the first counts in a reference. `database` is the product behind DB_HOST.
std::vector<NamedServer> named_servers(const std::vector<InheritedVariable>& variables,
                                       ServerProduct database);
// Those of the shell and the .env files, even if something overrides their variable.
std::vector<NamedServer> inherited_servers(const TrialOptions& options);
// Those in any text, such as a shell command.
std::set<ServerLocation> locations_in(const std::string& text);

}  // namespace ackboard::trial
