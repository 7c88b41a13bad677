#include "try/services/sql/database.hpp"

#include <boost/algorithm/string/erase.hpp>
#include <boost/algorithm/string/predicate.hpp>

#include "io/text/nearest.hpp"
#include "try/core/net/address.hpp"
#include "try/services/mysql/mysql.hpp"
#include "try/services/postgres/postgres.hpp"
#include "try/services/service.hpp"
#include "try/services/sql/database_kind.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array kDatabases{&kPostgres, &kMysql};

constexpr std::array kConnectionErrors{
    ServiceError{.trace = "The database refuses the connection: too many clients."}};
constexpr std::array kQueryErrors{
    ServiceError{.trace = "The database returns an error: the statement timed out.", .can_last = true}};
constexpr std::array kCommitErrors{ServiceError{.trace = "The database rolls back: serialization failure."}};

constexpr std::array kDatabasePoints{
    InjectionPoint{MomentKind::connecting, PointFaults::none, "at the connection",
                   "when it connected to the database for {}",
                   "Your consumer connects to the database for {}", "connect for {}", false,
                   kConnectionErrors},
    InjectionPoint{MomentKind::queried, PointFaults::none, "at the query",
                   "when it sent a database query for {}", "Your consumer sends a database query for {}",
                   "query for {}", false, kQueryErrors},
    InjectionPoint{MomentKind::committing, PointFaults::kill_child, "before the commit",
                   "while its commit for {} was in flight", "Your consumer asks the database to commit {}",
                   "commit {}", false, kCommitErrors},
    InjectionPoint{MomentKind::committed, PointFaults::kill_child, "after the commit",
                   "after the database committed {} but before the confirmation arrived",
                   "The database commits {}", "committed {}", true},
    InjectionPoint{MomentKind::unnamed_query, PointFaults::kill_child, "before the unnamed write",
                   "when it sent a database write for {}", "Your consumer sends a database write for {}",
                   "write for {}", false, kQueryErrors}};

std::string unknown_database_error(const std::string& given) {
  const std::vector<std::string_view> words{kTemporaryDatabase};
  const bool is_near = kTemporaryDatabase.starts_with(given) || !nearest_name(given, words).empty();
  return std::string(
             "the database URL must have the form postgres://USER:PASSWORD@127.0.0.1:PORT/NAME or "
             "mysql://..., or be the word temporary") +
         (is_near ? ". Did you mean --database temporary?" : "");
}

std::string database_url_error(const Url& url, const DatabaseKind& kind) {
  for (const std::string_view parameter : kind.bypassing_parameters) {
    const std::string key = std::string(parameter) + "=";
    if (boost::contains(url.rest, "?" + key) || boost::contains(url.rest, "&" + key))
      return "put the database's host, port and name before the question mark, as in " +
             std::string(kind.schemes.front()) + "://USER:PASSWORD@127.0.0.1:PORT/NAME: \"" + key +
             "\" in the query string would bypass Ackboard's proxy, as would a Unix socket";
  }
  if (url.has_bad_port()) return "the port of --database must be a number from 1 to 65535";
  std::string words = database_name(url);
  for (const char* const other : {"latest", "contest", "protest", "attest", "greatest", "fastest", "hottest"})
    boost::ierase_all(words, other);
  if (boost::icontains(words, "test")) return "";
  return "the database " + database_name(url) +
         " does not look like a test database: use one with \"test\" in its name";
}

std::unique_ptr<Service> make_database(const ServiceContext& context) {
  const std::string given = context.options.setting("database");
  if (given.empty()) return nullptr;
  if (const DatabaseKind* const kind = database_kind_of(Url(given))) return kind->make(context);
  context.loop.refuse(unknown_database_error(given));
  return nullptr;
}

}  // namespace

const DatabaseKind* database_kind_of(const Url& url) {
  for (const DatabaseKind* const kind : kDatabases) {
    if (std::ranges::any_of(kind->schemes,
                            [&](std::string_view each) { return url.scheme.starts_with(each); }))
      return kind;
  }
  return nullptr;
}

Url checked_database_url(const TrialOptions& options, Loop& loop) {
  Url url(options.setting("database"));
  const DatabaseKind* const kind = database_kind_of(url);
  if (kind == nullptr) {
    loop.refuse(unknown_database_error(options.setting("database")));
    return url;
  }
  url.host = resolve_allowed("the database", url.host.empty() ? "localhost" : url.host, options, loop);
  url.port = url.port.value_or(kind->default_port);
  if (const std::string error = database_url_error(url, *kind); !error.empty()) loop.refuse(error);
  return url;
}

std::string database_name(const Url& url) {
  return percent_decoded(url.rest.substr(0, url.rest.find('?')).erase(0, 1));
}

std::string database_url_text(const Url& url) {
  const bool needs_brackets = boost::contains(url.host, ":") && !url.host.starts_with('[');
  return url.scheme + "://" + url.credentials + (needs_brackets ? "[" + url.host + "]" : url.host) +
         (url.port ? ":" + std::to_string(*url.port) : "") + url.rest;
}

Variables database_variables(const Url& url) {
  Variables variables = database_kind_of(url)->variables(url);
  variables["DATABASE_URL"] = database_url_text(url);
  return variables;
}

std::string sql_client_error(const TrialOptions& options) {
  const std::string given = options.setting("database");
  if (given.empty())
    return "--database postgres://..., mysql://... or temporary. For another database, give a shell command "
           "that runs its client";
  const DatabaseKind* const kind = given == kTemporaryDatabase ? &kPostgres : database_kind_of(Url(given));
  return kind == nullptr ? "" : kind->missing_client();
}

const ServiceKind Database::kKind{{"database", "the database", kDatabasePoints}, make_database};

}  // namespace ackboard::trial
