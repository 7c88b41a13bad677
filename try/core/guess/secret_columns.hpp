// A value that the rows of a report do not show must not appear in the statement that wrote it.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// Replaces each old or new value of a secret column in the run's rows with ***. The job's ID stays.
std::string without_secret_columns(std::string text, const Run& run, const Job& job);

}  // namespace ackboard::trial
