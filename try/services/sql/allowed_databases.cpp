#include "try/services/sql/allowed_databases.hpp"

#include <boost/algorithm/string.hpp>

#include "try/core/net/address.hpp"
#include "try/services/inherited/named_servers.hpp"
#include "try/services/sql/database.hpp"
#include "try/services/sql/database_kind.hpp"

namespace ackboard::trial {
namespace {

// The names are in lower case.
std::set<std::string> databases_in_urls(const std::vector<std::pair<std::string, std::string>>& texts) {
  std::set<std::string> names;
  for (const auto& each : texts) {
    std::vector<std::string> words;
    for (const std::string& word : boost::split(words, each.second, boost::is_any_of(" \t\n'\"")))
      names.insert(boost::to_lower_copy(DatabaseAddress(word).name));
  }
  return names;
}

}  // namespace

DatabaseRule database_rule(const TrialOptions& options, const Caller& caller) {
  const std::string given = options.setting("database");
  const DatabaseAddress own = database_of(options);
  if (database_kind_of(own) == nullptr || is_temporary_database(given) ||
      options.started_servers.contains("--database"))
    return {};
  const std::string server = Url(own.text()).host + ":" + std::to_string(own.port.value_or(0));
  for (const std::string& each : options.allowed_hosts) {
    if (const Url url("://" + each);
        url.port ? ServerLocation(url.host, *url.port) == ServerLocation(own.host, own.port.value_or(0))
                 : is_loopback(each) && is_loopback(own.host))
      return {};
  }
  std::set<std::string> named = databases_in_urls(options.environment);
  named.merge(databases_in_urls(caller.given));
  named.insert({"", boost::to_lower_copy(own.name)});
  return [=, title = caller.title()](const std::string& name) -> std::string {
    if (is_test_database(name) || named.contains(boost::to_lower_copy(name))) return "";
    return "Ackboard denied " + title + "'s use of the database " + name +
           ", which does not look like a test database. Make it use " + own.name +
           ", which DATABASE_URL names. To let the trial use every database of that server, add "
           "--allow-host " +
           server;
  };
}

}  // namespace ackboard::trial
