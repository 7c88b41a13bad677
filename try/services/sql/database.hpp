// A proxy in front of a database. It shows each commit, because a crash between two breaks many
// consumers. The URL selects one of the products in database.cpp.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

inline constexpr std::string_view kTemporaryDatabase = "temporary";

struct Database {
  static constexpr std::array kOptions{
      OptionSpec{
          "database", "URL|temporary",
          "Proxy this postgres://, mysql:// or mongodb:// test database, or start a temporary PostgreSQL",
          "The URL of a PostgreSQL, MySQL or MongoDB test database, or `temporary` for a PostgreSQL that "
          "lasts as "
          "long as the trial. Ackboard proxies it to inject faults at commits.",
          OptionSpec::Scope::local},
      OptionSpec{
          "migrate", "COMMAND", "SQL, .sql files or shell command that creates tables and seed data, once",
          "SQL, a list of .sql files, or a shell command that runs once before the trial, such as your "
          "migrations and seeds."}};
  static const ServiceKind kKind;
};

}  // namespace ackboard::trial
