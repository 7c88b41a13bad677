#include "try/services/inherited/named_servers.hpp"

#include <boost/algorithm/string.hpp>
#include <charconv>

#include "io/text/percent_coding.hpp"
#include "try/process/env_files.hpp"
#include "try/services/sql/database_variables.hpp"
#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {
namespace {

struct ProductNames {
  ServerProduct product;
  std::string_view schemes, words;  // the words are those of variables
  int default_port;
};

constexpr std::array kServerProducts{
    ProductNames{ServerProduct::unknown, "", "", 0},
    ProductNames{ServerProduct::postgres, " postgres postgresql postgis pgsql psql ",
                 " PG POSTGRES POSTGRESQL ", 5432},
    ProductNames{ServerProduct::mysql, " mysql mysql2 mariadb ", " MYSQL MARIADB ", 3306},
    ProductNames{ServerProduct::mongodb, " mongodb ", " MONGO MONGODB ", 27017},
    ProductNames{ServerProduct::redis, " redis rediss valkey valkeys ", " REDIS VALKEY ", 6379},
    ProductNames{ServerProduct::rabbitmq, " amqp amqps pyamqp ", " AMQP CLOUDAMQP RABBIT RABBITMQ RMQ ",
                 5672},
    ProductNames{ServerProduct::kafka, " kafka ", " KAFKA BOOTSTRAP ", 9092},
    ProductNames{ServerProduct::smtp, " smtp smtps ", " SMTP MAIL EMAIL ", 587}};

// The last words of a variable that holds an address.
constexpr std::string_view kAddressWords =
    " URL URLS URI DSN ADDR ADDRESS ADDRESSES HOST HOSTS HOSTNAME PORT SERVER SERVERS BROKER BROKERS ";

const ProductNames& names_of_product(ServerProduct product) {
  return *std::ranges::find(kServerProducts, product, &ProductNames::product);
}

std::vector<std::string> pieces_between(const std::string& text, const char* separators) {
  std::vector<std::string> pieces;
  boost::split(pieces, text, boost::is_any_of(std::string(separators)));
  std::erase(pieces, "");
  return pieces;
}

// "QUEUE" and "REDIS" for QUEUE_REDIS_SERVER_URL.
std::vector<std::string> subject_words_of(const std::string& name) {
  std::vector<std::string> words = pieces_between(boost::to_upper_copy(name), "_");
  while (!words.empty() && is_among(words.back(), kAddressWords)) words.pop_back();
  return words;
}

ServerProduct product_of_prefix(const std::string& prefix, ServerProduct database) {
  const std::vector<std::string> words = subject_words_of(prefix);
  if (words.empty()) return ServerProduct::unknown;
  for (const ProductNames& each : kServerProducts) {
    if (is_among(words.back(), each.words)) return each.product;
  }
  return is_among(words.back(), " DB DATABASE ") ? database : ServerProduct::unknown;
}

// Returns 0 for any other text than a port.
int port_number_in(const std::string& text) {
  std::uint16_t port = 0;
  return std::from_chars(text.data(), text.data() + text.size(), port).ptr == text.data() + text.size() ? port
                                                                                                        : 0;
}

// Reads "a:1,b". Without a usual port, a host needs its own.
std::vector<ServerLocation> locations_of_hosts(const std::string& hosts, int usual_port) {
  std::vector<ServerLocation> locations;
  for (const std::string& each : pieces_between(hosts, ",; ")) {
    const bool has_port = each.find(':') != std::string::npos && !each.ends_with(']') && each != "::1";
    const std::size_t end = has_port ? each.rfind(':') : each.size();
    const int port = has_port ? port_number_in(each.substr(end + 1)) : usual_port;
    if (port != 0) locations.emplace_back(each.substr(0, end), port);
  }
  return locations;
}

std::vector<ServerLocation> locations_of_url(const std::string& value, ServerProduct product) {
  constexpr int kAmqpsPort = 5671;
  DatabaseAddress url = address_with_keywords(value);
  if (url.scheme.ends_with("unix") || url.scheme.ends_with("+socket")) return {{"/" + url.name, 0}};
  std::string hosts = url.parameters["host"];
  if (const std::size_t start = value.find("://"); hosts.empty() && start != std::string::npos) {
    hosts = value.substr(start + 3 + url.login.size());
    hosts = percent_decoded(hosts.substr(0, hosts.find_first_of("/?")));
  }
  const int port = port_number_in(url.parameters["port"]),
            usual = url.scheme == "amqps"   ? kAmqpsPort
                    : url.scheme == "https" ? 443
                    : url.scheme == "http"  ? 80
                                            : names_of_product(product).default_port;
  return locations_of_hosts(hosts.empty() ? "localhost" : hosts, port != 0 ? port : usual);
}

class VariableLookup {
 public:
  explicit VariableLookup(const std::vector<InheritedVariable>& variables) {
    for (const InheritedVariable& each : variables) {
      by_file_[{each.file, each.name}] = each.value;
      if (each.is_loaded) loaded_.emplace(each.name, each.value);
    }
  }

  // A value in the same file goes first, so that a host keeps its own port.
  [[nodiscard]] std::string value(const std::string& name, const std::string& file) const {
    if (by_file_.contains({file, name})) return by_file_.at({file, name});
    return loaded_.contains(name) ? loaded_.at(name) : "";
  }

  // Replaces $NAME, ${NAME} and ${NAME:-default}, as the loaders of .env files do.
  [[nodiscard]] std::string expanded(const std::string& text, const std::string& file) const {
    std::string result;
    for (std::size_t at = 0; at < text.size() && result.size() <= kLongestAddress;) {
      if (file.empty() || text[at] != '$') {
        result += text[at++];
        continue;
      }
      const bool has_braces = text[++at] == '{';
      std::string name;
      for (at += has_braces ? 1 : 0; is_exportable(std::string("_") + text[at]); ++at) name += text[at];
      const std::size_t end = has_braces ? std::min(text.find('}', at), text.size()) : at;
      const std::string rest = text.substr(at, end - at), found = value(name, file);
      result += found.empty() || found == text ? rest.substr(rest.find('-') + 1) : found;
      at = end + (has_braces ? 1 : 0);
    }
    return result.size() <= kLongestAddress ? result : "";
  }

 private:
  static constexpr std::size_t kLongestAddress = 4'000;
  std::map<std::pair<std::string, std::string>, std::string> by_file_;
  Variables loaded_;
};

void add_servers_of(InheritedVariable variable, const VariableLookup& lookup, ServerProduct database,
                    std::vector<NamedServer>& servers) {
  using Form = NamedServer::Form;
  const std::string &name = variable.name,
                    &value = variable.value = lookup.expanded(variable.value, variable.file);
  const std::size_t end = name == "PGHOST" || name == "PGPORT" ? 2 : name.rfind('_') + 1;
  const std::string part = name.substr(end),
                    prefix = is_among(part, kAddressWords) ? name.substr(0, end) : name + "_";
  const std::string scheme = address_with_keywords(value).scheme;
  const auto sibling = [&](const char* other) {
    return lookup.expanded(lookup.value(prefix + other, variable.file), variable.file);
  };
  ServerProduct product = product_of_prefix(prefix, database);
  const int usual_port = names_of_product(product).default_port;
  const auto add = [&](Form form, const std::vector<ServerLocation>& locations) {
    for (const ServerLocation& each : locations) servers.push_back({variable, form, prefix, product, each});
  };
  if (!scheme.empty()) {
    // These schemes name only the transport.
    if (!is_among(boost::to_lower_copy(scheme), " tcp tls ssl unix plaintext sasl_ssl sasl_plaintext "))
      product = product_of_scheme(scheme);
    add(Form::url, locations_of_url(value, product));
  } else if (const std::vector<ServerLocation> listed = locations_of_hosts(value, 0); !listed.empty()) {
    add(Form::list, listed);
  } else if (part == "HOST" || part == "HOSTNAME" ||
             (part == "PORT" && (sibling("HOST") + sibling("HOSTNAME")).empty())) {
    const int port = sibling("PORT").empty() ? usual_port : port_number_in(sibling("PORT"));
    add(Form::parts, locations_of_hosts(part == "PORT" ? "localhost" : value, port));
  } else if (product == ServerProduct::kafka && is_among(part, " SERVER SERVERS BROKER BROKERS ")) {
    add(Form::list, locations_of_hosts(value, usual_port));
  }
}

}  // namespace

// PostgreSQL names a Unix socket by a folder and a port.
ServerLocation::ServerLocation(std::string given_host, int given_port)
    : host(std::move(given_host)), port(given_port) {
  if (port == 0) return;
  boost::to_lower(host);
  boost::trim_if(host, boost::is_any_of("[]"));
  boost::erase_first(host, "::ffff:");
  if (host.empty() || host.starts_with('/') || is_among(host, " 127.0.0.1 0.0.0.0 ::1 :: "))
    host = "localhost";
}

// Celery reads its variables by itself.
bool NamedServer::has_standard_name() const {
  const auto is_general = [&](const std::string& word) {
    return is_among(word, names_of_product(product).words) ||
           is_among(word, " CELERY RESULT BACKEND SPRING DATA ");
  };
  return product != ServerProduct::unknown && std::ranges::all_of(subject_words_of(prefix), is_general);
}

ServerProduct product_of_scheme(const std::string& scheme) {
  for (const std::string& word : pieces_between(scheme, "+:")) {
    for (const ProductNames& each : kServerProducts) {
      if (is_among(word, each.schemes)) return each.product;
    }
  }
  return ServerProduct::unknown;
}

std::vector<NamedServer> named_servers(const std::vector<InheritedVariable>& variables,
                                       ServerProduct database) {
  const VariableLookup lookup(variables);
  std::vector<NamedServer> servers;
  for (const InheritedVariable& each : variables) add_servers_of(each, lookup, database, servers);
  return servers;
}

std::vector<NamedServer> inherited_servers(const TrialOptions& options) {
  std::vector<InheritedVariable> variables;
  for (const auto& [name, value] : given_variables({})) variables.push_back({name, value});
  std::ranges::copy(env_file_variables(options, given_variables(options)), std::back_inserter(variables));
  return named_servers(variables, product_of_scheme(database_of(options).scheme));
}

std::set<ServerLocation> locations_in(const std::string& text) {
  std::vector<InheritedVariable> words;
  for (const std::string& word :
       pieces_between(boost::replace_all_copy(text, std::string(1, '\0'), " "), " \t\n'\""))
    words.push_back({"", word.substr(word.rfind('=', word.find(':')) + 1)});
  std::set<ServerLocation> locations;
  for (const NamedServer& each : named_servers(words, ServerProduct::unknown))
    locations.insert(each.location);
  return locations;
}

}  // namespace ackboard::trial
