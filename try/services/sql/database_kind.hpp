// What a database product declares about itself. Each has a folder in try/services, and a line in
// database.cpp.
#pragma once

#include <expected>

#include "try/core/database_address.hpp"
#include "try/process/environment.hpp"
#include "try/services/request_check.hpp"
#include "try/services/sql/client_script.hpp"

namespace ackboard::trial {

struct DatabaseKind {
  std::span<const std::string_view> schemes;  // also as in "db+postgresql+psycopg"
  int default_port;
  // A client would follow these past the proxy.
  std::span<const std::string_view> bypassing_parameters, bypassing_variables;
  std::span<const std::string_view> variable_prefixes;  // "PG" for PGHOST
  std::span<const std::string_view> variables;          // those that every child gets
  const char *user_variable, *password_variable;        // they complete a URL without a login
  // The variables that give a command's sessions the settings of the URL, such as its schema.
  Variables (*session_variables)(const DatabaseAddress& address, const Variables& given);
  // Fails unless the command-line client is installed. The error names the client, with advice.
  std::expected<void, std::string> (*check_client)();
  // A shell command that runs its input as SQL. It prints a line for each row, and fails on an error.
  std::string (*client_command)(const DatabaseAddress& address);
  const char *before_statement, *before_file;  // to give the client another input
  std::unique_ptr<Service> (*make)(const ServiceContext&);
  RequestCheck (*request_check)(DatabaseRule rule);
  // Fails if the URL violates the product's own rules.
  std::expected<void, std::string> (*check_url)(const DatabaseAddress& address) = nullptr;
  SqlDialect dialect = SqlDialect::psql;

  [[nodiscard]] std::string statement_command(const DatabaseAddress& address, const std::string& sql) const;
};

// Returns nullptr if no product has the address's scheme.
const DatabaseKind* database_kind_of(const DatabaseAddress& address);
// For an address that has been checked. Any other is an internal error.
const DatabaseKind& known_kind_of(const DatabaseAddress& address);
std::span<const DatabaseKind* const> database_kinds();

// The address of --database, with a port if it has a kind. A temporary server has a stand-in until it starts.
DatabaseAddress database_of(const TrialOptions& options);

std::expected<void, std::string> check_database_settings(const TrialOptions& options);
// Makes those checks of checked_database() that need no lookup of the host.
std::expected<void, std::string> check_database_option(const TrialOptions& options);

class Loop;
// The address of --database with a numeric host. Fails the trial unless it names a test database that
// Ackboard may use.
DatabaseAddress checked_database(const TrialOptions& options, Loop& loop);
bool is_test_database(std::string name);
// The parameter that overrides the address's host, port or name. Empty if there is none.
std::string bypassing_parameter(const DatabaseAddress& address);

// The URL for Ackboard's own sessions. It has the whole login, and no query string.
Url login_url(const DatabaseAddress& address, const TrialOptions& options);

// Fails if no client can run SQL. The error completes "--setup is SQL, which needs ...".
std::expected<void, std::string> check_sql_client(const TrialOptions& options);

}  // namespace ackboard::trial
