// Which databases a trial may use on the server of --database. A running server often has the developer's
// own database too.
#pragma once

#include <expected>

#include "try/process/protection.hpp"
#include "try/services/request_check.hpp"
#include "try/services/sql/client_script.hpp"

namespace ackboard::trial {

// It is empty if every database is allowed, because the server is temporary or --allow-host names it.
DatabaseRule database_rule(const TrialOptions& options, const Caller& caller);

// Applies the rule to each database that the SQL drops. MySQL can also switch to one, and change its tables.
std::expected<void, std::string> check_sql_databases(std::string_view sql, SqlDialect dialect,
                                                     const DatabaseRule& rule);

}  // namespace ackboard::trial
