// Reads how the conditions of a statement compare a column with the clock.
#pragma once

#include <cstdint>
#include <optional>

#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {

// A column by whose age a condition may select rows, as in "claimed_at < now() - $1".
struct AgedColumn {
  std::string name;               // in lower case
  std::optional<double> age_s{};  // empty unless the text or a parameter gives it
};

// What a statement does not say about itself.
struct StatementContext {
  const std::vector<std::string>& parameters;  // the values of $1, $2 and so on, or of the question marks
  std::int64_t now_s = 0, utc_offset_s = 0;
};

// Only such a text can have a time condition.
inline bool has_inequality(std::string_view sql) { return sql.find_first_of("<>") != sql.npos; }
// A statement does not count if all the intervals in its text are shorter than the wait for a lease.
std::vector<AgedColumn> columns_with_age(const SqlTokens& statement, const StatementContext& context);
// The columns that are compared with the present time itself, as in "run_at <= now()", in lower case.
std::vector<std::string> columns_with_deadline(SqlTokens words);

}  // namespace ackboard::trial
