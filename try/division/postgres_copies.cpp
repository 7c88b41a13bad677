// Copies a database on its own server, with CREATE DATABASE ... TEMPLATE.
#include <boost/algorithm/string.hpp>
#include <expected>
#include <fstream>
#include <random>

#include "try/core/net/loop.hpp"
#include "try/division/store_copies.hpp"
#include "try/process/blocking_command.hpp"
#include "try/services/postgres/postgres.hpp"

namespace ackboard::trial {
namespace {

// A template does not pass on settings such as the isolation level, and foreign tables would stay shared.
constexpr const char* kUncopiedParts =
    "select 'it has settings from ALTER DATABASE or ALTER ROLE' from pg_db_role_setting, pg_database d "
    "where d.oid = setdatabase and datname = current_database() "
    "union select 'it has foreign servers' from pg_foreign_server";

// The first statement also ends a CREATE DATABASE that has outlived its client.
std::string drop_script(const DatabaseAddress& original, const std::string& name,
                        const TrialOptions& options) {
  const std::string disconnect =
      "select pg_terminate_backend(pid) from pg_stat_activity where usename = user and (datname = '" + name +
      "' or query like 'create database " + name + " %')";
  return export_commands(options) + kPostgres.statement_command(original, disconnect) + "\n" +
         kPostgres.statement_command(original, "drop database if exists " + name) + "\n";
}

std::string postgres_obstacle(std::string output) {
  if (output.empty()) output = "it takes too long";
  boost::erase_first(output, "ERROR:  ");
  return "PostgreSQL cannot copy the database: " + output.substr(0, output.find('\n'));
}

}  // namespace

std::expected<void, std::string> copy_postgres(std::vector<TrialOptions>& copies, const ProcessGuard& guard) {
  const TrialOptions options = copies.front();
  if (options.setting("database").empty()) return {};
  Loop checks;
  const DatabaseAddress original = checked_database(options, checks);
  if (!checks.is_ok()) return std::unexpected(checks.ending().trouble);
  if (const auto checked = kPostgres.check_client(); !checked)
    return std::unexpected("copying the database needs " + checked.error());
  const auto must_stop = [&] { return options.interrupted() || checks.now() > kCopyTime; };
  const auto execute = [&](const std::string& sql) {
    return run_to_end(
        {{"/bin/sh", "-c", kPostgres.statement_command(original, sql)}, options.command_environment}, guard,
        must_stop);
  };
  if (const CommandResult parts = execute(kUncopiedParts); !parts.succeeded || !parts.output.empty())
    return std::unexpected(postgres_obstacle(parts.output));
  const std::string from = " template \"" + boost::replace_all_copy(original.name, "\"", "\"\"") + '"';
  std::random_device random;
  for (TrialOptions& copy : copies) {
    const std::string name = "ackboard_test_copy_" + std::to_string(random()) + std::to_string(random());
    if (!(std::ofstream(copy.copy->folder + ".cleanup")
          << drop_script(original, name, options) << std::flush))
      return std::unexpected("Ackboard cannot write to " + guard.folder());
    if (const CommandResult created = execute(("create database " + name).append(from)); !created.succeeded)
      return std::unexpected(postgres_obstacle(created.output));
    DatabaseAddress own = database_of(options);
    copy.copy->database = std::exchange(own.name, name);
    copy.settings["database"] = own.text_as_given();
  }
  return {};
}

}  // namespace ackboard::trial
