#include "try/services/mysql/mysql.hpp"

#include <expected>
#include <regex>

#include "io/text/shell_words.hpp"
#include "try/process/processes.hpp"
#include "try/services/mysql/mysql_session.hpp"
#include "try/services/mysql/mysql_wire.hpp"
#include "try/services/sql/allowed_databases.hpp"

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

std::expected<void, std::string> check_mysql_client() {
  if (!program_path(mysql_client()).empty()) return {};
  return std::unexpected(
      "the program mariadb or mysql. Install it (on Debian: apt-get install mariadb-client)");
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

std::string database_of_login(mysql::Reader login) {
  constexpr std::uint64_t kNamesDatabase = 8;
  const std::uint64_t capabilities = login.number(4);
  if ((capabilities & mysql::kTls) != 0) return "behind TLS";
  login.bytes(28);
  login.zero_terminated();  // the user
  login.text();             // the proof of the password
  return (capabilities & kNamesDatabase) == 0 ? "" : std::string(login.zero_terminated());
}

// mysqldump writes some statements as comments that the server executes: /*!40000 DROP DATABASE shop */.
std::expected<void, std::string> check_mysql_command(std::string_view payload, const DatabaseRule& rule) {
  static const std::regex executed_comment(R"(/\*M?!\d*)");
  const char command = payload.empty() ? '\0' : payload.front();
  if (command == mysql::kUseDatabase) return rule(std::string(payload.substr(1)));
  if (command != mysql::kQuery && command != mysql::kPrepare) return {};
  std::string sql(
      payload.substr(std::min(payload.find_first_not_of(std::string_view("\0\1", 2), 1), payload.size())));
  if (sql.find("/*") != std::string::npos) sql = std::regex_replace(sql, executed_comment, " ");
  return check_sql_databases(mysql::standard_sql(std::move(sql)), SqlDialect::mysql, rule);
}

RequestCheck mysql_request_check(DatabaseRule rule) {
  return {[rule = std::move(rule), has_logged_in = false](std::string_view bytes) mutable {
            CheckedRequest request{mysql::packet_size(bytes)};
            if (request.size == 0) return request;
            const std::string_view payload = bytes.substr(0, request.size).substr(mysql::kHeaderSize);
            if (!std::exchange(has_logged_in, true))
              request.denial = rule(database_of_login(mysql::Reader(payload))).error_or("");
            // Only a command has the sequence number 0.
            if (bytes[mysql::kHeaderSize - 1] == 0)
              request.denial = check_mysql_command(payload, rule).error_or("");
            return request;
          },
          [](std::string bytes) {
            if (bytes.empty() || mysql::packet_size(bytes) != bytes.size()) return bytes;
            return mysql::packet(mysql::plain_greeting(bytes.substr(mysql::kHeaderSize)));
          }};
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
    .check_client = check_mysql_client,
    .client_command = mysql_command,
    .before_statement = " --execute=",
    .before_file = " <",
    .make = make_mysql_proxy,
    .request_check = mysql_request_check,
    .dialect = SqlDialect::mysql};

}  // namespace ackboard::trial
