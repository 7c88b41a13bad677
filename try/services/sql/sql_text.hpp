// Reads SQL with standard quoting, as far as a proxy needs to. This does no I/O.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace ackboard::trial {

// The tokens of a statement in lower case, without spaces and comments.
using SqlTokens = std::vector<std::string>;
// No statement is empty. The functions that take the result save a proxy from reading one text many times.
// With `most_kept`, each has only its first tokens, and the text may have any size.
std::vector<SqlTokens> statements_of(std::string_view sql, std::optional<std::size_t> most_kept = {});

// What a text of SQL does. It may have several statements.
struct Query {
  bool begins = false, commits = false, reads = false;
  bool writes = false;         // the server will report how many rows changed
  bool writes_unseen = false;  // it may write in a function, a procedure or a WITH, which is not reported
};
Query read_query(std::string_view sql);
Query read_query(const std::vector<SqlTokens>& statements);
// The offsets of the statements that write after an earlier write in the same text was committed.
std::vector<std::size_t> writes_after_commit(std::string_view sql, bool commits_each_statement = false);
// Whether a read uses no table of an application, calls none of its functions and takes no lock, like a
// pool's ping or a driver's look at the catalog.
bool is_housekeeping(std::string_view sql);
bool is_housekeeping(const std::vector<SqlTokens>& statements);
// The channels of NOTIFY and pg_notify(), in lower case. A computed one is left out. `parameters` has the
// values of $1, $2 and so on.
std::vector<std::string> notified_channels(std::string_view sql, const std::vector<std::string>& parameters);
// Whether a DO block commits by itself.
bool commits_in_block(const std::vector<SqlTokens>& statements);

// The text with a question mark for each string and number, without comments, and on one line.
std::string without_values(std::string_view sql);
// The text with '...' for each string that is too long for a report, such as a document.
std::string without_long_strings(std::string_view sql);
// The text with "..." for a long list of selected columns.
std::string without_long_select_list(std::string_view sql);
// The text without that list and without values.
std::string statement_summary(std::string_view sql);
// The verb and the table: "insert into orders".
std::string statement_name(std::string_view sql);

struct TableName {
  std::string schema, table;  // in lower case; the schema is empty unless the text names it
};
// The tables that a statement may change, and the procedure that it calls.
std::vector<TableName> written_tables(const SqlTokens& statement);

// The tables whose rows a statement reads without locking them. Another kind of source, such as a function,
// stands as its name. The row lock of FOR UPDATE counts only if `holds_locks`.
std::vector<std::string> unlocked_tables(const SqlTokens& statement, bool holds_locks);

// The size of the word, comment, quotation or sign at the start of a text that is not empty.
std::size_t sql_token_size(std::string_view sql);
bool is_sql_name(const std::string& token);
std::string unquoted_name(std::string token);
// `words` has a space before and after each word.
bool is_among(const std::string& word, std::string_view words);

// The words that can name a table or a function, also with their schemas.
std::set<std::string> names_in_sql(const std::vector<SqlTokens>& statements);

}  // namespace ackboard::trial
