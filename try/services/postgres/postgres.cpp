// Source: the PostgreSQL manual, "Connection Strings" and "Environment Variables".
#include "try/services/postgres/postgres.hpp"

#include <boost/algorithm/string.hpp>
#include <expected>

#include "io/text/shell_words.hpp"
#include "try/process/processes.hpp"
#include "try/services/postgres/postgres_messages.hpp"
#include "try/services/postgres/result_rows.hpp"
#include "try/services/sql/allowed_databases.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array<std::string_view, 2> kPostgresSchemes{"postgres", "postgis"};
constexpr std::array<std::string_view, 5> kPostgresBypasses{"host", "hostaddr", "port", "dbname", "service"};
constexpr std::array<std::string_view, 2> kPostgresBypassingVariables{"PGHOSTADDR", "PGSERVICE"};
constexpr std::array<std::string_view, 4> kPostgresPrefixes{"PG_", "PG", "POSTGRES_", "POSTGRESQL_"};
constexpr std::array<std::string_view, 12> kPostgresVariables{
    "DATABASE_URL", "POSTGRES_URL", "PGHOST", "POSTGRES_HOST", "PGPORT",     "POSTGRES_PORT",
    "PGDATABASE",   "POSTGRES_DB",  "PGUSER", "POSTGRES_USER", "PGPASSWORD", "POSTGRES_PASSWORD"};

std::string with_backslashes(const std::string& text, char sign) {
  std::string escaped;
  for (const char each : text) escaped.append(each == sign || each == '\\' ? "\\" : "") += each;
  return escaped;
}

// Prisma's "schema" is one name, whose case counts. "search_path" and JDBC's "currentSchema" are lists in
// SQL.
std::string search_path_of(const DatabaseAddress& address) {
  for (const auto& [name, value] : address.parameters) {
    const std::string letters = boost::to_lower_copy(boost::erase_all_copy(name, "_"));
    if (value.empty()) continue;
    if (letters == "schema") return '"' + boost::replace_all_copy(value, "\"", "\"\"") + '"';
    if (letters == "currentschema" || letters.ends_with("searchpath"))
      return boost::replace_all_copy(value, "+", " ");
  }
  return "";
}

// The URL's options replace the variable, as in libpq. Of two values for one setting, the last one counts.
Variables postgres_session_variables(const DatabaseAddress& address, const Variables& given) {
  std::string options = given.contains("PGOPTIONS") ? given.at("PGOPTIONS") : "";
  if (address.parameters.contains("options")) options = address.parameters.at("options");
  if (const std::string path = search_path_of(address); !path.empty())
    options += " -c search_path=" + with_backslashes(path, ' ');
  return options.empty() ? Variables() : Variables{{"PGOPTIONS", boost::trim_left_copy(options)}};
}

std::expected<void, std::string> check_psql() {
  if (program_path("psql").empty())
    return std::unexpected("psql. Install it (on Debian: apt-get install postgresql-client)");
  return {};
}

// psql gets no URL, because it knows no ORM's parameters, and quotes a URL that it cannot read.
std::string psql_command(const DatabaseAddress& address) {
  // ~/.pgpass needs the host's name, but on ::1 another server may listen than the one behind the proxy.
  Variables keywords{{"host", address.host},
                     {"hostaddr", address.host == "localhost" ? "127.0.0.1" : ""},
                     {"port", std::to_string(address.port.value_or(0))},
                     {"dbname", address.name}};
  if (!address.user.empty()) keywords["user"] = address.user;
  std::string connection;
  for (const auto& [name, value] : keywords) connection += name + "='" + with_backslashes(value, '\'') + "' ";
  return (address.password.empty() ? "" : "PGPASSWORD=" + ackboard::shell_word(address.password) + " ") +
         "psql -XAtqw -v ON_ERROR_STOP=1 -d " + ackboard::shell_word(connection);
}

CheckedRequest checked_start(std::string_view bytes, const DatabaseRule& rule) {
  constexpr std::size_t kShortest = 8;
  if (bytes.starts_with('\x16')) return {.denial = rule("behind sslnegotiation=direct").error_or("")};
  const std::size_t size = std::max<std::size_t>(bytes.size() < kShortest ? 0 : read_int32(bytes), kShortest);
  if (bytes.size() < size) return {};
  const std::uint32_t code = read_int32(bytes.substr(4));
  if (code == kWantsTls) return {.size = size, .reply = "S", .starts_tls = true};
  if (code == kWantsEncryption) return {.size = size, .reply = "N"};
  return {.size = size, .denial = rule(requested_database(std::string(bytes.substr(0, size)))).error_or("")};
}

// A session stays in the database of its login, but it can drop another, as pg_restore --create does.
RequestCheck postgres_request_check(DatabaseRule rule) {
  return {[rule = std::move(rule), has_started = false](std::string_view bytes) mutable {
    CheckedRequest request =
        has_started ? CheckedRequest{postgres_message_size(bytes)} : checked_start(bytes, rule);
    if (request.size > 0 && has_started && (bytes.front() == 'Q' || bytes.front() == 'P')) {
      std::string_view sql = bytes.substr(5, request.size - 5);
      if (bytes.front() == 'P') sql.remove_prefix(sql.find('\0') + 1);  // the statement's name
      request.denial =
          check_sql_databases(sql.substr(0, sql.find('\0')), SqlDialect::psql, rule).error_or("");
    }
    has_started = has_started || (request.size > 0 && request.reply.empty());
    return request;
  }};
}

}  // namespace

const DatabaseKind kPostgres{.schemes = kPostgresSchemes,
                             .default_port = 5432,
                             .bypassing_parameters = kPostgresBypasses,
                             .bypassing_variables = kPostgresBypassingVariables,
                             .variable_prefixes = kPostgresPrefixes,
                             .variables = kPostgresVariables,
                             .user_variable = "PGUSER",
                             .password_variable = "PGPASSWORD",
                             .session_variables = postgres_session_variables,
                             .check_client = check_psql,
                             .client_command = psql_command,
                             .before_statement = " -c ",
                             .before_file = " -f ",
                             .make = make_postgres_proxy,
                             .request_check = postgres_request_check};

}  // namespace ackboard::trial
