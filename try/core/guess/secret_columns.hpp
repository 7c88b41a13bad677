// A value that the rows of a report do not show must not appear in the statement that wrote it.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// Replaces each old or new value of a secret column in the run's rows with ***. The job's ID stays.
std::string without_secret_columns(std::string text, const Run& run, const Job& job);

// Whether no report or contract may show the values of this column. It is compared all the same.
bool hides_values(const StorePlace& place, const std::string& column);

}  // namespace ackboard::trial
