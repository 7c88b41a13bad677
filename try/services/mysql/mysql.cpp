#include "try/services/mysql/mysql.hpp"

#include "io/text/shell_words.hpp"
#include "try/process/processes.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array<std::string_view, 2> kMysqlSchemes{"mysql", "mariadb"};
constexpr std::array<std::string_view, 7> kMysqlBypasses{"host",       "port",     "socket", "unix_socket",
                                                         "socketPath", "database", "db"};
constexpr std::array<std::string_view, 2> kMysqlPrefixes{"MYSQL_", "MARIADB_"};
constexpr std::array<std::string_view, 8> kMysqlVariables{"DATABASE_URL", "MYSQL_URL",      "MYSQL_HOST",
                                                          "MYSQL_PORT",   "MYSQL_TCP_PORT", "MYSQL_DATABASE",
                                                          "MYSQL_USER",   "MYSQL_PASSWORD"};

std::string mysql_client() { return program_path("mariadb").empty() ? "mysql" : "mariadb"; }

std::string missing_mysql_client() {
  if (!program_path(mysql_client()).empty()) return "";
  return "the program mariadb or mysql. Install it (on Debian: apt-get install mariadb-client)";
}

// An option file could send the client to another server.
std::string mysql_command(const DatabaseAddress& address) {
  return (address.password.empty() ? "" : "MYSQL_PWD=" + ackboard::shell_word(address.password) + " ") +
         mysql_client() + " --no-defaults --protocol=tcp --default-character-set=utf8mb4 -BN " +
         ackboard::shell_word("--host=" + (address.host == "localhost" ? "127.0.0.1" : address.host)) +
         " --port=" + std::to_string(address.port.value_or(0)) +
         (address.user.empty() ? "" : " " + ackboard::shell_word("--user=" + address.user)) + " " +
         ackboard::shell_word("--database=" + address.name);
}

}  // namespace

const DatabaseKind kMysql{
    .schemes = kMysqlSchemes,
    .default_port = 3306,
    .bypassing_parameters = kMysqlBypasses,
    .bypassing_variables = {},
    .variable_prefixes = kMysqlPrefixes,
    .variables = kMysqlVariables,
    .user_variable = "USER",
    .password_variable = "MYSQL_PWD",
    .session_variables = [](const DatabaseAddress&, const Variables&) { return Variables(); },
    .missing_client = missing_mysql_client,
    .client_command = mysql_command,
    .before_statement = " --execute=",
    .before_file = " <",
    .make = make_mysql_proxy,
    .dialect = SqlDialect::mysql};

}  // namespace ackboard::trial
