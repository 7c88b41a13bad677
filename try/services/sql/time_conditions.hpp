// Reads how the conditions of a statement compare a column with the clock.
#pragma once

#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {

// The columns by whose age a condition may select rows, as in "claimed_at < now() - $1", in lower case. An
// age does not count if the text gives it as an interval of less than `seconds`.
std::vector<std::string> columns_with_age(std::string_view sql, double seconds);
// The columns that are compared with the present time itself, as in "run_at <= now()", in lower case.
std::vector<std::string> columns_with_deadline(std::string_view sql);

}  // namespace ackboard::trial
