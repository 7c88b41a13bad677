// What a database product declares about itself. Each has a folder in try/services, and a line in
// database.cpp.
#pragma once

#include "try/core/url.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

using Variables = std::map<std::string, std::string>;

struct DatabaseKind {
  std::span<const std::string_view> schemes;  // a driver may follow, as in "postgresql+psycopg"
  int default_port;
  std::span<const std::string_view>
      bypassing_parameters;  // of a URL; a client would follow them past the proxy
  // The variables that tell a client this URL, which has a port.
  Variables (*variables)(const Url& url);
  // The command-line client that is missing, with advice. Empty if it is installed.
  std::string (*missing_client)();
  // Shell commands that run SQL, or the file "$file". They print a line for each row, and fail on an error.
  std::string (*statement_command)(const Url& url, const std::string& sql);
  std::string (*file_command)(const Url& url);
  std::unique_ptr<Service> (*make)(const ServiceContext&);
};

// Returns nullptr if no product has the URL's scheme.
const DatabaseKind* database_kind_of(const Url& url);

class Loop;
// The URL of --database with a numeric host and a port. Fails the trial unless it names a test database that
// Ackboard may use.
Url checked_database_url(const TrialOptions& options, Loop& loop);

std::string database_name(const Url& url);
std::string database_url_text(const Url& url);
// The product's variables, and DATABASE_URL.
Variables database_variables(const Url& url);

// Completes "--setup is SQL, which needs ...". Empty if SQL can run.
std::string sql_client_error(const TrialOptions& options);

}  // namespace ackboard::trial
