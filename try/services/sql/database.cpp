#include "try/services/sql/database.hpp"

#include <boost/algorithm/string.hpp>
#include <expected>
#include <format>

#include "io/text/nearest.hpp"
#include "io/text/percent_coding.hpp"
#include "io/text/shell_words.hpp"
#include "try/core/net/address.hpp"
#include "try/core/stand_in.hpp"
#include "try/live/service.hpp"
#include "try/services/mongodb/mongodb.hpp"
#include "try/services/mysql/mysql.hpp"
#include "try/services/mysql/temporary_mysql.hpp"
#include "try/services/postgres/postgres.hpp"
#include "try/services/sql/database_kind.hpp"
#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array kDatabases{&kPostgres, &kMysql, &kMongoDb};

constexpr std::array<std::string_view, 5> kTemporaryValues{
    "temporary", "temporary:postgres", "temporary:postgresql", "temporary:mysql", "temporary:mariadb"};

// These settings would lead a temporary server to other data, or hide it from Ackboard.
constexpr std::string_view kReservedSettings =
    " port listen_addresses unix_socket_directories data_directory config_file external_pid_file "
    "bind_address "
    "socket datadir pid_file init_file log_error skip_networking user defaults_file defaults_extra_file ";

// These may name a path outside the server's folder, because the server only loads code from there.
constexpr std::string_view kLibrarySettings =
    " plugin_dir dynamic_library_path extension_control_path shared_preload_libraries ";

constexpr std::array kConnectionErrors{
    ServiceError{.trace = "The database refuses the connection: too many clients."}};
constexpr std::array kQueryErrors{
    ServiceError{.trace = "The database returns an error: the statement timed out.", .can_last = true},
    ServiceError{.trace = "The database reports a deadlock, and aborts the transaction.",
                 .kind = ErrorKind::deadlock}};
constexpr std::array kCommitErrors{ServiceError{.trace = "The database rolls back: serialization failure."}};

constexpr InjectionPoint kQueryPoint{MomentKind::queried,
                                     PointFaults::none,
                                     "at the query",
                                     "when it sent a database query for {}",
                                     "Your consumer sends a database query for {}",
                                     "query for {}",
                                     false,
                                     kQueryErrors};
constexpr std::array kDatabasePoints{
    InjectionPoint{MomentKind::connecting, PointFaults::none, "at the connection",
                   "when it connected to the database for {}",
                   "Your consumer connects to the database for {}", "connect for {}", false,
                   kConnectionErrors},
    kQueryPoint,
    InjectionPoint{MomentKind::committing, PointFaults::kill_child, "before the commit",
                   "while its commit for {} was in flight", "Your consumer asks the database to commit {}",
                   "commit {}", false, kCommitErrors},
    InjectionPoint{MomentKind::committed, PointFaults::kill_child, "after the commit",
                   "after the database committed {} but before the confirmation arrived",
                   "The database commits {}", "committed {}", true},
    kQueryPoint.unnamed(MomentKind::unnamed_query, PointFaults::kill_child),
    kQueryPoint.unnamed(MomentKind::unnamed_read)};

std::string unknown_database_error(const std::string& given) {
  const std::string scheme = DatabaseAddress(given).scheme,
                    nearest = given == "mysql" || given == "mariadb" ? "temporary:" + given
                                                                     : nearest_name(given, kTemporaryValues);
  if (boost::contains(scheme.empty() ? given : scheme, "sqlite") || given.starts_with("file:") ||
      given.ends_with(".db"))
    return "SQLite needs no --database, because Ackboard watches the files that your consumer opens. Pass "
           "the "
           "address with --env DATABASE_URL=...";
  if (scheme.empty() && boost::contains(given, "="))
    return "--database takes a URL, not keywords such as host=: write "
           "postgres://USER:PASSWORD@HOST:PORT/NAME";
  if (is_temporary_database(given))
    return "Ackboard can start only PostgreSQL (--database temporary) and MariaDB or MySQL (--database "
           "temporary:mysql)" +
           (nearest.find(':') == nearest.npos ? "" : ". Did you mean --database " + nearest + "?");
  const std::string meant = kTemporaryValues.front().starts_with(given) ? "temporary" : nearest;
  return "the database URL must have the form postgres://USER:PASSWORD@127.0.0.1:PORT/NAME, "
         "mysql://... or mongodb://..., or be the word temporary" +
         (!meant.empty()   ? ". Did you mean --database " + meant + "?"
          : scheme.empty() ? ""
                           : ". For another kind of server, use --proxy");
}

// `supabase start` has one database, whose name is fixed.
bool is_local_supabase(const DatabaseAddress& address, const TrialOptions& options) {
  constexpr int kSupabasePort = 54'322;
  return address.name == "postgres" && address.port == kSupabasePort && is_loopback(address.host) &&
         boost::contains(options.setting("proxy"), "http://");
}

std::expected<void, std::string> check_database_url(const DatabaseAddress& address, const DatabaseKind& kind,
                                                    const TrialOptions& options) {
  if (const std::string parameter = bypassing_parameter(address); !parameter.empty())
    return std::unexpected(
        std::format("put the database's host, port and name before the question mark, as in "
                    "{}://USER:PASSWORD@127.0.0.1:PORT/NAME: \"{}=\" in the query string would bypass "
                    "Ackboard's proxy, as would a Unix socket",
                    kind.schemes.front(), parameter));
  if (address.port <= 0 || address.port > 65535)
    return std::unexpected("the port of --database must be a number from 1 to 65535");
  if (is_test_database(address.name) || is_local_supabase(address, options)) return {};
  return std::unexpected(std::format(
      "the database {} does not look like a test database: use {}one with \"test\" in its name", address.name,
      kind.schemes.front() == "mongodb" ? ""
      : kind.schemes.front() == "mysql" ? "--database temporary:mysql, or "
                                        : "--database temporary, or "));
}

std::unique_ptr<Service> make_database(const ServiceContext& context) {
  const std::string given = context.options.setting("database");
  if (given.empty()) return nullptr;
  if (const DatabaseKind* const kind = database_kind_of(DatabaseAddress(given))) return kind->make(context);
  context.loop.refuse(unknown_database_error(given));
  return nullptr;
}

}  // namespace

std::string DatabaseKind::statement_command(const DatabaseAddress& address, const std::string& sql) const {
  return client_command(address) + before_statement + ackboard::shell_word(sql);
}

std::span<const DatabaseKind* const> database_kinds() { return kDatabases; }

const DatabaseKind* database_kind_of(const DatabaseAddress& address) {
  for (const DatabaseKind* const kind : kDatabases) {
    if (std::ranges::any_of(kind->schemes, [&](std::string_view each) {
          return boost::contains("+" + address.scheme, "+" + std::string(each));
        }))
      return kind;
  }
  return nullptr;
}

const DatabaseKind& known_kind_of(const DatabaseAddress& address) {
  const DatabaseKind* const kind = database_kind_of(address);
  if (kind == nullptr) throw std::logic_error("a database's address was used before it was checked");
  return *kind;
}

DatabaseAddress database_of(const TrialOptions& options) {
  std::string given = options.setting("database");
  if (std::ranges::count(kTemporaryValues, given) > 0)
    given = (given.starts_with("temporary:m") ? kTemporaryMysqlLogin : "postgresql://postgres@") +
            stand_in_address() + "/" + kTemporaryName;
  DatabaseAddress address(given);
  if (const DatabaseKind* const kind = database_kind_of(address))
    address.port = address.port.value_or(kind->default_port);
  return address;
}

std::expected<void, std::string> check_database_settings(const TrialOptions& options) {
  for (const auto& [name, value] : options.pairs("database-setting")) {
    if (name.empty() || !boost::is_alpha()(name.front()) ||
        !boost::all(name, boost::is_alnum() || boost::is_any_of("_-.")))
      return std::unexpected(
          "--database-setting takes NAME=VALUE without leading dashes, such as max_connections=200");
    const std::string plain =
        boost::erase_first_copy(boost::to_lower_copy(boost::replace_all_copy(name, "-", "_")), "loose_");
    const bool is_outside = value.starts_with('/') || value.starts_with('~') || boost::contains(value, "../");
    if (is_among(plain, kReservedSettings) || plain.ends_with("_command") ||
        (is_outside && !is_among(plain, kLibrarySettings)))
      return std::unexpected(std::format(
          "--database-setting cannot set {}, because Ackboard chooses the server's address and files{}", name,
          name == "port" ? ". For a fixed port, add --listen database=" + value : ""));
  }
  return {};
}

std::expected<void, std::string> check_database_option(const TrialOptions& options) {
  const DatabaseAddress address = database_of(options);
  const DatabaseKind* const kind = database_kind_of(address);
  if (kind == nullptr) return std::unexpected(unknown_database_error(options.setting("database")));
  if (kind->check_url != nullptr) {
    if (auto checked = kind->check_url(address); !checked) return checked;
  }
  return check_database_url(address, *kind, options);
}

DatabaseAddress checked_database(const TrialOptions& options, Loop& loop) {
  DatabaseAddress address = database_of(options);
  const DatabaseKind* const kind = database_kind_of(address);
  if (kind == nullptr) {
    loop.refuse(unknown_database_error(options.setting("database")));
    return address;
  }
  if (kind->check_url != nullptr) {
    if (const auto checked = kind->check_url(address); !checked) {
      loop.refuse(checked.error());
      return address;
    }
  }
  address.host = resolve_allowed("the database", Url(address.text()).host, options, loop);
  if (const auto checked = check_database_url(address, *kind, options); !checked)
    loop.refuse(checked.error());
  return address;
}

bool is_test_database(std::string name) {
  for (const char* const other : {"latest", "contest", "protest", "attest", "greatest", "fastest", "hottest"})
    boost::ierase_all(name, other);
  return boost::icontains(name, "test");
}

std::string bypassing_parameter(const DatabaseAddress& address) {
  for (const auto& [name, value] : address.parameters) {
    if (std::ranges::count(known_kind_of(address).bypassing_parameters, name) > 0) return name;
  }
  return "";
}

Url login_url(const DatabaseAddress& address, const TrialOptions& options) {
  const DatabaseKind& kind = known_kind_of(address);
  Variables given = given_variables(options);
  const auto or_variable = [&](const std::string& value, const char* name) {
    return value.empty() ? given[name] : value;
  };
  Url url("/" + percent_encoded(address.name));
  url.host = address.host;
  url.port = address.port;
  url.credentials = percent_encoded(or_variable(or_variable(address.user, kind.user_variable), "USER")) +
                    ":" + percent_encoded(or_variable(address.password, kind.password_variable)) + "@";
  return url;
}

std::expected<void, std::string> check_sql_client(const TrialOptions& options) {
  const std::string given = options.setting("database");
  if (given.empty())
    return std::unexpected(
        "--database postgres://..., mysql://... or temporary. For another database, give a shell command "
        "that runs its client, such as: sqlite3 app.db \"SQL\"");
  const DatabaseKind* const kind = database_kind_of(database_of(options));
  if (kind == nullptr) return {};
  return kind->check_client();
}

const ServiceKind Database::kKind{{"database", "the database", kDatabasePoints}, make_database};

}  // namespace ackboard::trial
