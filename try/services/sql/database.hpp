// A proxy in front of a database. It shows each commit, because a crash between two breaks many
// consumers. The URL selects one of the products in database.cpp.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

// Whether a value of --database asks for a temporary server. It may name a product, which can be unknown.
inline bool is_temporary_database(std::string_view given) {
  return given.substr(0, given.find(':')) == "temporary";
}

struct Database {
  static constexpr std::array kOptions{
      OptionSpec{"database", "URL|temporary",
                 "Proxy this postgres://, mysql:// or mongodb:// test database, or start one: temporary "
                 "(PostgreSQL) or temporary:mysql",
                 "The URL of a PostgreSQL, MySQL or MongoDB test database. `temporary` starts a PostgreSQL "
                 "that lasts as long as the trial, and `temporary:mysql` a MariaDB or MySQL. Ackboard "
                 "proxies it to inject faults at commits.",
                 OptionSpec::Scope::local},
      OptionSpec{
          "database-setting", "NAME=VALUE",
          "Start the temporary database with this server setting (repeatable)",
          "Settings of the temporary database's server, such as `shared_preload_libraries` or `sql_mode`.",
          OptionSpec::Scope::portable, OptionSpec::Form::pairs},
      OptionSpec{
          "migrate", "COMMAND", "SQL, .sql files or shell command that creates tables and seed data, once",
          "SQL, a list of .sql files, or a shell command that runs once before the trial, such as your "
          "migrations and seeds."}};
  static const ServiceKind kKind;
};

}  // namespace ackboard::trial
