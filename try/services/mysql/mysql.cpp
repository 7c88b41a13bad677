#include "try/services/mysql/mysql.hpp"

#include "io/text/shell_words.hpp"
#include "try/process/processes.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array<std::string_view, 2> kMysqlSchemes{"mysql", "mariadb"};
constexpr std::array<std::string_view, 7> kMysqlBypasses{"host",       "port",     "socket", "unix_socket",
                                                         "socketPath", "database", "db"};

Variables mysql_variables(const Url& url) {
  Variables variables{{"MYSQL_URL", database_url_text(url)}, {"MYSQL_HOST", url.host}};
  variables["MYSQL_PORT"] = variables["MYSQL_TCP_PORT"] = std::to_string(url.port.value_or(0));
  return variables;
}

std::string mysql_client() { return program_path("mariadb").empty() ? "mysql" : "mariadb"; }

std::string missing_mysql_client() {
  if (!program_path(mysql_client()).empty()) return "";
  return "the program mariadb or mysql. Install it (on Debian: apt-get install mariadb-client)";
}

// An option file could send the client to another server.
std::string mysql_command(const Url& url) {
  std::string host = url.host.empty() ? "localhost" : url.host;
  std::erase_if(host, [](char each) { return each == '[' || each == ']'; });
  return (url.password().empty() ? "" : "MYSQL_PWD=" + ackboard::shell_word(url.password()) + " ") +
         mysql_client() + " --no-defaults --protocol=tcp --default-character-set=utf8mb4 -BN " +
         ackboard::shell_word("--host=" + host) +
         " --port=" + std::to_string(url.port.value_or(kMysql.default_port)) +
         (url.user().empty() ? "" : " " + ackboard::shell_word("--user=" + url.user())) + " " +
         ackboard::shell_word("--database=" + database_name(url));
}

std::string mysql_statement(const Url& url, const std::string& sql) {
  return mysql_command(url) + " " + ackboard::shell_word("--execute=" + sql);
}

std::string mysql_file(const Url& url) { return mysql_command(url) + R"( <"$file")"; }

}  // namespace

const DatabaseKind kMysql{kMysqlSchemes,   3306,       kMysqlBypasses,  mysql_variables, missing_mysql_client,
                          mysql_statement, mysql_file, make_mysql_proxy};

}  // namespace ackboard::trial
