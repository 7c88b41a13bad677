#include "try/core/database_address.hpp"

#include <cctype>
#include <sstream>

#include "io/text/percent_coding.hpp"

namespace ackboard::trial {
namespace {

// The size of "user:password@" in the text after "://". A query string can have an "@" too.
std::size_t size_of_login(std::string_view text) {
  constexpr std::size_t kNone = std::string_view::npos;
  for (std::size_t slash = text.find('/'); slash != kNone; slash = text.find('/', slash + 1)) {
    const std::size_t mark = text.find_first_of("/@?", slash + 1);
    const bool starts_query =
        mark != kNone && text[mark] == '?' && text.find('=', mark) < text.find('@', mark);
    if (starts_query) text = text.substr(0, mark);
  }
  return text.rfind('@', text.rfind('/')) + 1;
}

// Leaves a valid part as it is, because some clients decode nothing and others need every escape.
std::string valid_url_part(std::string_view part) {
  std::string valid;
  for (std::size_t at = 0; at < part.size(); ++at) {
    const bool is_escape = part[at] == '%' && percent_decoded(part.substr(at, 3)) != part.substr(at, 3);
    const bool is_allowed = std::string_view("!$&'()*+,;=:").find(part[at]) != std::string_view::npos;
    valid += is_escape || is_allowed ? std::string(1, part[at]) : percent_encoded(part.substr(at, 1));
  }
  return valid;
}

std::string valid_login(std::string_view login) {
  if (login.empty()) return "";
  login.remove_suffix(1);
  const std::size_t colon = login.find(':');
  return valid_url_part(login.substr(0, colon)) +
         (colon == std::string_view::npos ? "" : ":" + valid_url_part(login.substr(colon + 1))) + "@";
}

}  // namespace

DatabaseAddress::DatabaseAddress(std::string_view text) : is_jdbc(text.starts_with("jdbc:")) {
  if (is_jdbc) text.remove_prefix(text.find(':') + 1);
  const std::size_t separator = text.find("://");
  if (separator == std::string_view::npos) return;
  scheme = text.substr(0, separator);
  text.remove_prefix(separator + 3);
  login = text.substr(0, size_of_login(text));
  std::string rest(text.substr(login.size()));
  // The first member of a replica set leads to the others.
  const std::size_t comma = rest.find(','), end_of_hosts = rest.find_first_of("/?");
  if (scheme == "mongodb" && comma < end_of_hosts) rest.erase(comma, end_of_hosts - comma);
  const Url url("://" + valid_login(login) + rest);
  host = url.host.empty() ? "localhost" : url.host;
  std::erase_if(host, [](char each) { return each == '[' || each == ']'; });
  port = url.port;
  const std::string path = url.rest.substr(0, url.rest.find('?'));
  name = percent_decoded(path).erase(0, 1);
  query = url.rest.substr(path.size());
  std::istringstream pairs(query.empty() ? "" : query.substr(1));
  for (std::string pair; std::getline(pairs, pair, '&');) {
    if (const std::size_t sign = pair.find('='); sign != std::string::npos)
      parameters[percent_decoded(pair.substr(0, sign))] = percent_decoded(pair.substr(sign + 1));
  }
  user = parameters.contains("user") ? parameters.at("user") : url.user();
  password = parameters.contains("password") ? parameters.at("password") : url.password();
}

std::string DatabaseAddress::text() const {
  return scheme + "://" + valid_login(login) +
         (host.find(':') == std::string::npos ? host : "[" + host + "]") +
         (port ? ":" + std::to_string(*port) : "") + "/" + percent_encoded(name) + query;
}

}  // namespace ackboard::trial
