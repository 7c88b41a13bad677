// The guard that keeps the SQL of an option from leaving the trial's database for another on its server.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

// Reads the SQL and the files of every option, and the files that they include. Returns an error with the
// place that switches to another database or drops one, or an empty string.
// On a temporary server, only a switch to another server is an error.
std::string other_database_error(const TrialOptions& options, bool is_temporary);

}  // namespace ackboard::trial
