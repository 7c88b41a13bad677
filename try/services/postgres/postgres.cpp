#include "try/services/postgres/postgres.hpp"

#include <sstream>

#include "io/text/shell_words.hpp"
#include "try/process/processes.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array<std::string_view, 1> kPostgresSchemes{"postgres"};
constexpr std::array<std::string_view, 5> kPostgresBypasses{"host", "hostaddr", "port", "dbname", "service"};

Variables postgres_variables(const Url& url) {
  Variables variables{{"POSTGRES_URL", database_url_text(url)}};
  variables["PGHOST"] = variables["POSTGRES_HOST"] = url.host;
  variables["PGPORT"] = variables["POSTGRES_PORT"] = std::to_string(url.port.value_or(0));
  if (database_name(url) != kTemporaryName) return variables;
  variables["PGUSER"] = variables["POSTGRES_USER"] = url.user();
  variables["PGDATABASE"] = variables["POSTGRES_DB"] = kTemporaryName;
  return variables;
}

std::string missing_psql() {
  return program_path("psql").empty() ? "psql. Install it (on Debian: apt-get install postgresql-client)"
                                      : "";
}

// psql does not know the driver in "postgresql+psycopg://", or the parameters of an ORM.
std::string psql_command(Url url) {
  std::istringstream parts(url.rest);
  url.scheme = "postgres";
  url.rest.clear();
  std::getline(parts, url.rest, '?');
  char separator = '?';
  for (std::string each; std::getline(parts, each, '&');) {
    if (each.starts_with("options=") || each.starts_with("user=") || each.starts_with("password="))
      (url.rest += std::exchange(separator, '&')) += each;
  }
  return "psql -XAtqw -d " + ackboard::shell_word(database_url_text(url));
}

std::string psql_statement(const Url& url, const std::string& sql) {
  return "exec " + psql_command(url) + " -c " + ackboard::shell_word(sql);
}

std::string psql_file(const Url& url) { return psql_command(url) + R"( -v ON_ERROR_STOP=1 -f "$file")"; }

}  // namespace

const DatabaseKind kPostgres{kPostgresSchemes, 5432,           kPostgresBypasses, postgres_variables,
                             missing_psql,     psql_statement, psql_file,         make_postgres_proxy};

}  // namespace ackboard::trial
