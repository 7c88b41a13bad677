// The guard that keeps the SQL of an option from leaving the trial's database for another on its server.
#pragma once

#include <expected>

#include "try/trial.hpp"

namespace ackboard::trial {

// Reads the SQL and the files of every option, and the files that they include. Fails with the place that
// switches to another database or drops one.
// On a temporary server, only a switch to another server is an error.
std::expected<void, std::string> check_other_databases(const TrialOptions& options, bool is_temporary);

}  // namespace ackboard::trial
