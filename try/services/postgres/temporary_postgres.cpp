#include "try/services/postgres/temporary_postgres.hpp"

#include <sys/stat.h>

#include <boost/algorithm/string/replace.hpp>
#include <csignal>
#include <filesystem>
#include <fstream>

#include "io/files/whole_file.hpp"
#include "io/text/shell_words.hpp"
#include "try/core/net/local_tls.hpp"
#include "try/process/blocking_command.hpp"

namespace ackboard::trial {
namespace {

bool has_postgres_programs(const std::string& folder) {
  return is_there(folder + "/initdb") && is_there(folder + "/postgres");
}

// Debian, Red Hat and Homebrew keep the server's programs out of PATH, in a folder for each version.
std::string postgres_programs() {
  for (const std::string& folder : program_folders()) {
    if (folder.starts_with('/') && has_postgres_programs(folder)) return folder;
  }
  std::pair<long, std::string> newest;
  std::error_code missing;
  for (const char* const parent : {"/usr/lib/postgresql", "/usr", "/opt/homebrew/opt", "/usr/local/opt"}) {
    for (const auto& entry : std::filesystem::directory_iterator(parent, missing)) {
      const std::string name = entry.path().filename(), folder = entry.path() / "bin";
      const std::size_t digits = std::min(name.size(), name.find_first_of("0123456789"));
      if (has_postgres_programs(folder))
        newest = std::max(newest, std::pair(std::strtol(name.c_str() + digits, nullptr, 10), folder));
    }
  }
  return newest.second;
}

// This file has the server's state on its eighth line. Another server on the same port cannot fake that.
bool is_postgres_ready(const std::string& data) {
  return read_whole_file(data + "/postmaster.pid").value_or("").find("\nready") != std::string::npos;
}

}  // namespace

TemporaryPostgres::TemporaryPostgres(std::string database, std::function<bool()> interrupted,
                                     const std::set<std::string>& roles, Settings settings)
    : TemporaryDatabase("PostgreSQL of " + postgres_programs(), std::move(interrupted)),
      database_(std::move(database)),
      programs_(postgres_programs()),
      settings_(std::move(settings)) {
  if (programs_.empty()) {
    ending_.end = TrialEnd::bad_input;
    ending_.trouble =
        "PostgreSQL's server is not installed on this machine. Install it (on Debian: apt-get install "
        "postgresql), or name a running test database: --database "
        "postgres://USER:PASSWORD@127.0.0.1:PORT/NAME";
    return;
  }
  if (!make_folder()) return;
  std::string sql = "create database " + database_;
  for (const std::string& role : roles)
    sql += "\ncreate user \"" + boost::replace_all_copy(role, "\"", "\"\"") + '"';
  // Commands connect without the proxy, and some clients insist on TLS. A build without TLS rejects ssl=on.
  const std::string identity = folder_ + "/identity.pem";
  if (write_server_identity(identity)) chmod(identity.c_str(), S_IRUSR | S_IRGRP | S_IROTH);
  const char* const script =
      R"("$0/initdb" -D data -U postgres --auth=trust -E UTF8 --no-locale --no-sync >/dev/null && )"
      R"(printf '%s\n' "$1" | "$0/postgres" --single -F -D data postgres >/dev/null && umask 077 && )"
      R"(if "$0/postgres" -D data -c ssl=on -C ssl >/dev/null && cp identity.pem data/server.key && )"
      R"(cp identity.pem data/server.crt; then echo 'ssl = on' >>data/postgresql.conf; fi)";
  const CommandResult result =
      run_to_end(as_owner({"/bin/sh", "-c", script, programs_, sql}), guard_, interrupted_);
  if (!result.succeeded) fail(result.output);
  // A killed server leaves a System V shared memory segment, whose ID is on the seventh line.
  std::ofstream(guard_.folder() + "/postgres.cleanup")
      << "ipcrm -m \"$(awk 'NR == 7 { print $2 }' " << ackboard::shell_word(folder_ + "/data/postmaster.pid")
      << ")\"\n";
}

void TemporaryPostgres::start(std::uint16_t port) {
  if (ending_.end != TrialEnd::tried) return;
  stop(SIGINT);
  port_ = port;
  std::vector<std::string> command{programs_ + "/postgres",
                                   "-D",
                                   "data",
                                   "-F",
                                   "-h",
                                   "127.0.0.1",
                                   "-p",
                                   std::to_string(port),
                                   "-k",
                                   "",
                                   "-c",
                                   "dynamic_shared_memory_type=mmap"};
  // Skipped time would otherwise start a vacuum process and wake the background writer all the time.
  command.insert(command.end(), {"-c", "autovacuum_naptime=15min", "-c", "bgwriter_delay=10s"});
  for (const auto& [name, value] : settings_)
    command.insert(command.end(), {"-c", std::string(name).append("=").append(value)});
  run(std::move(command),
      [this](const std::string& /*log*/) { return is_postgres_ready(folder_ + "/data"); });
}

std::string TemporaryPostgres::url() const {
  return "postgresql://postgres@127.0.0.1:" + std::to_string(port_) + "/" + database_;
}

}  // namespace ackboard::trial
