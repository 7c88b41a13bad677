// The lines of SQL statements in the transcript of the first run.
#pragma once

#include "try/live/transcript.hpp"

namespace ackboard::trial {

// Shows the values that name a payment, and those of conditions on columns that are not secret. Any other
// value becomes a question mark. `parameters` has the values of $1, $2 and so on, or of the question marks.
std::string statement_with_keys(std::string_view sql, const std::vector<std::string>& parameters,
                                const std::function<bool(std::string_view)>& names_payment);

// Adds a statement that has no result yet.
TranscriptEntry transcribe_statement(const TrialContext& context, const std::string& sql,
                                     const std::vector<std::string>& parameters, bool is_of_library);
// A statement such as BEGIN has no number of rows.
void add_row_count(TranscriptLine& line, std::optional<std::uint64_t> rows);
void add_sql_error(TranscriptLine& line, const std::string& message);

}  // namespace ackboard::trial
