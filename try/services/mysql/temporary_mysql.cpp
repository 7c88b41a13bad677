#include "try/services/mysql/temporary_mysql.hpp"

#include <unistd.h>

#include <csignal>
#include <filesystem>

#include "io/files/whole_file.hpp"
#include "try/core/database_address.hpp"
#include "try/process/blocking_command.hpp"

namespace ackboard::trial {
namespace {

// An ordinary user's PATH often lacks the server's folder.
std::string mysql_server_program(const std::string& preferred) {
  std::vector<std::string> folders = program_folders();
  folders.insert(folders.end(), {"/usr/sbin", "/usr/libexec", "/usr/local/mysql/bin"});
  for (const std::string& name : {preferred, std::string("mariadbd"), std::string("mysqld")}) {
    for (const std::string& folder : folders) {
      const std::filesystem::path path = std::filesystem::path(folder) / name;
      if (path.is_absolute() && access(path.c_str(), X_OK) == 0) return path;
    }
  }
  return "";
}

// $0 is the server, $1 the SQL for its first start, and the rest its arguments. MariaDB's installer splits
// all but --datadir at spaces, so it gets only those that the data depends on.
constexpr const char* kCreateMysqlData = R"sh(
printf '%s\n' "$1" >first.sql && shift || exit
case $("$0" --no-defaults --version) in
  *MariaDB*) ;;
  *) exec "$0" "$@" --initialize-insecure ;;
esac
for each; do
  shift
  case $each in
    --no-defaults | --datadir=*) set -- "$@" "$each" ;;
    *" "*) ;;
    --innodb* | --loose-innodb* | --lower?case*) set -- "$@" "$each" ;;
  esac
done
export TMPDIR="$PWD" PATH="${0%/*}:${0%/*}/../bin:${0%/*}/../scripts:$PATH"
installer=$(command -v mariadb-install-db || command -v mysql_install_db) || {
  echo "mariadb-install-db is missing. Install it (on Debian: apt-get install mariadb-server)."
  exit 1
}
exec "$installer" "$@" --skip-test-db --skip-name-resolve --auth-root-authentication-method=normal >/dev/null
)sh";

// $0 is the server. As in MySQL's official image, CONVERT_TZ and `SET time_zone` know the system's zones. The
// folders posix and right repeat them all.
constexpr const char* kLoadTimeZones = R"sh(
export PATH="${0%/*}:${0%/*}/../bin:$PATH"
converter=$(command -v mariadb-tzinfo-to-sql || command -v mysql_tzinfo_to_sql) &&
  client=$(command -v mariadb || command -v mysql) && [ -d /usr/share/zoneinfo ] || exit 0
mkdir zones && ln -s /usr/share/zoneinfo/* zones && rm -f zones/posix zones/right || exit
"$converter" zones 2>/dev/null | "$client" --no-defaults --socket=data/socket --user=root mysql
)sh";

// The server runs this at each start, and reads one statement from each line.
std::string first_mysql_statements(const std::string& database) {
  const DatabaseAddress login(std::string(kTemporaryMysqlLogin) + "127.0.0.1/");
  const std::string user = "'" + login.user + "'@'%'";
  return "create database if not exists " + database + ";\ncreate user if not exists " + user +
         " identified by '" + login.password + "', 'root'@'%';\ngrant all on *.* to " + user +
         ", 'root'@'%' with grant option;";
}

}  // namespace

TemporaryMysql::TemporaryMysql(const std::string& program, std::string database,
                               std::function<bool()> interrupted, const Settings& settings)
    : TemporaryDatabase(mysql_server_program(program), std::move(interrupted)),
      database_(std::move(database)),
      program_(title_) {
  if (program_.empty()) {
    ending_.end = TrialEnd::bad_input;
    ending_.trouble =
        "neither MariaDB's nor MySQL's server is installed on this machine. Install one (on Debian: apt-get "
        "install mariadb-server), or name a running test database: --database "
        "mysql://USER:PASSWORD@127.0.0.1:PORT/NAME";
    return;
  }
  if (!make_folder()) return;
  // A server ignores a "loose" setting that it does not know. These keep it small and off the disk.
  arguments_ = {"--no-defaults",
                "--character-set-server=utf8mb4",
                "--skip-name-resolve",
                "--skip-log-bin",
                "--loose-mysqlx=OFF",
                "--innodb-flush-log-at-trx-commit=0",
                "--loose-innodb-flush-method=nosync",
                "--loose-innodb-use-native-aio=0",
                "--loose-innodb-log-file-size=16M",
                "--loose-debug-no-sync"};
  for (const auto& [name, value] : settings) arguments_.push_back(("--" + name).append("=").append(value));
  // The server deletes the temporary tables of any other server from its tmpdir.
  arguments_.insert(arguments_.end(), {"--datadir=" + folder_ + "/data", "--tmpdir=" + folder_});
  std::vector<std::string> command{"/bin/sh", "-c", kCreateMysqlData, program_,
                                   first_mysql_statements(database_)};
  command.insert(command.end(), arguments_.begin(), arguments_.end());
  const CommandResult result = run_to_end(as_owner(std::move(command)), guard_, interrupted_);
  if (!result.succeeded) fail(result.output);
}

TemporaryMysql::~TemporaryMysql() { stop(SIGKILL); }

void TemporaryMysql::start(std::uint16_t port) {
  if (ending_.end != TrialEnd::tried) return;
  stop(SIGTERM);
  const bool is_first_start = std::exchange(port_, port) == 0;
  std::vector<std::string> command{program_};
  command.insert(command.end(), arguments_.begin(), arguments_.end());
  // The socket is relative to the data, because its whole path could be too long.
  command.insert(command.end(),
                 {"--bind-address=127.0.0.1", "--port=" + std::to_string(port), "--socket=socket",
                  "--pid-file=pid", "--init-file=" + folder_ + "/first.sql"});
  // Another server on the same port cannot fake this output.
  run(std::move(command), [](const std::string& log) {
    return read_whole_file(log).value_or("").find(": ready for connections") != std::string::npos;
  });
  if (!is_first_start || ending_.end != TrialEnd::tried) return;
  const CommandResult result =
      run_to_end(as_owner({"/bin/sh", "-c", kLoadTimeZones, program_}), guard_, interrupted_);
  if (!result.succeeded) fail(result.output);
}

std::string TemporaryMysql::url() const {
  return std::string(kTemporaryMysqlLogin) + "127.0.0.1:" + std::to_string(port_) + "/" + database_;
}

}  // namespace ackboard::trial
