// Leads every child of a trial to the trial's database, whatever it would inherit.
#pragma once

#include "try/services/sql/database_kind.hpp"

namespace ackboard::trial {

// The usual variables of the product, and a new value for each inherited one that means the application's
// database. `address` is that of the server, or of its proxy.
Variables database_variables(const DatabaseAddress& address, const TrialOptions& options);

// Reads a URL, also JDBC's, or libpq's "host=... dbname=...", whose keywords become parameters.
DatabaseAddress address_with_keywords(const std::string& value);

// The address in the form of `value`, which may be a URL with a driver's scheme.
std::string address_like(const std::string& value, const DatabaseAddress& address);

// The title of an inherited variable that names a database. Empty if there is none.
std::string inherited_database(const TrialOptions& options);

}  // namespace ackboard::trial
