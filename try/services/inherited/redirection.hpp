// Leads inherited addresses of Redis and of brokers to the trial's servers. database_variables.hpp does that
// for the database.
#pragma once

#include "try/services/inherited/named_servers.hpp"

namespace ackboard::trial {

// The usual variables of the trial's broker, for a command. They lead nowhere if that broker has not started.
Variables broker_variables(const TrialOptions& options);

// New values for the inherited variables that mean a server of the trial. `own` has the usual variables of a
// consumer or command, such as REDIS_URL, and outranks the result.
Variables redirected_variables(const TrialOptions& options, const Variables& own);

// The products of which the trial has a server or a mock.
std::set<ServerProduct> replaced_products(const TrialOptions& options);

}  // namespace ackboard::trial
