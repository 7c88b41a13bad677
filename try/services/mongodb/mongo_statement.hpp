// Describes a command of MongoDB in the notation of SQL, so that one set of rules finds the tables, leases
// and secrets in the requests of all databases. The text is never executed.
#pragma once

#include "try/services/mongodb/mongo_wire.hpp"

namespace ackboard::trial {

// "update wallets set balance = balance + 999 where _id = 1". A collection outside `database` gets the name
// of its own. Returns an empty string for a command that neither reads nor writes documents.
std::string mongo_statement(const MongoMessage& command, const std::string& database, std::int64_t now_s);

}  // namespace ackboard::trial
