#include "try/services/postgres/database_session.hpp"

#include <algorithm>
#include <boost/algorithm/hex.hpp>
#include <boost/algorithm/string.hpp>
#include <cctype>
#include <cstdint>
#include <utility>
#include <vector>

#include "try/core/limits.hpp"

namespace ackboard::trial {
namespace {

using Tokens = std::vector<std::string>;

// What stands before a bracket and writes nothing. A name that is missing here only makes a trial longer.
constexpr std::string_view kOnlyReads =
    " select from join on using where and or not in exists any all some as by over filter values when then "
    "else "
    "distinct union lateral materialized limit offset row array cast varchar numeric count sum min max avg "
    "coalesce nullif greatest least now lower upper length md5 hashtext extract date_trunc version "
    "current_schema current_setting set_config to_regclass ";

bool is_among(const std::string& word, std::string_view words) {
  return words.find(" " + word + " ") != std::string_view::npos;
}

bool is_of_word(char character) {
  const auto code = static_cast<unsigned char>(character);
  return std::isalnum(code) != 0 || character == '_' || code > 127;
}

// Of the word, comment, quotation or sign that the text begins with.
std::size_t token_size(std::string_view sql) {
  const auto word_end = [&](std::size_t at) {
    while (at < sql.size() && is_of_word(sql[at])) ++at;
    return at;
  };
  const auto behind = [&](std::string_view end, std::size_t from) {
    const std::size_t at = sql.find(end, from);
    return at == std::string_view::npos ? sql.size() : at + end.size();
  };
  if (sql.starts_with("--")) return behind("\n", 2);
  if (sql.starts_with("/*")) return behind("*/", 2);
  if (sql.front() == '\'' || sql.front() == '"') return behind(sql.substr(0, 1), 1);
  const std::size_t tag = word_end(1) + 1;  // $body$ ... $body$
  if (sql.front() == '$' && tag <= sql.size() && sql[tag - 1] == '$') return behind(sql.substr(0, tag), tag);
  return std::max<std::size_t>(word_end(0), 1);
}

// In small letters, without spaces and comments.
std::vector<Tokens> statements_of(std::string_view sql) {
  std::vector<Tokens> statements(1);
  for (std::size_t tokens = 1; !sql.empty(); ++tokens) {
    check_limit("an SQL query", tokens, limits::kSqlTokens);
    std::string token(sql.substr(0, token_size(sql)));
    sql.remove_prefix(token.size());
    for (char& each : token) each = static_cast<char>(std::tolower(static_cast<unsigned char>(each)));
    const bool is_space = std::isspace(static_cast<unsigned char>(token.front())) != 0;
    if (token == ";") {
      statements.emplace_back();
    } else if (!is_space && !token.starts_with("--") && !token.starts_with("/*")) {
      statements.back().push_back(std::move(token));
    }
  }
  std::erase(statements, Tokens());
  return statements;
}

bool is_write_word(const std::string& word) { return is_among(word, " insert update delete merge copy "); }

bool hides_write(const Tokens& statement) {
  if (is_among(statement.front(), " call do execute ")) return true;
  if (!is_among(statement.front(), " select with ")) return false;
  const auto is_hidden = [](const std::string& one, const std::string& next) {
    const bool is_name = is_of_word(one.front()) || one.front() == '"';
    if (next == "(") return is_name && !one.starts_with("pg_") && !is_among(one, kOnlyReads);
    return (one == "(" || one == ")") && is_write_word(next);
  };
  return std::adjacent_find(statement.begin(), statement.end(), is_hidden) != statement.end();
}

std::string text_until_zero(std::string_view& body) {
  const std::string text(body.substr(0, body.find('\0')));
  body.remove_prefix(std::min(body.size(), text.size() + 1));
  return text;
}

}  // namespace

Query read_query(std::string_view sql) {
  Query query;
  for (const Tokens& statement : statements_of(sql)) {
    query.begins = query.begins || is_among(statement.front(), " begin start ");
    query.commits = query.commits || is_among(statement.front(), " commit end ");
    query.reads = query.reads || is_among(statement.front(), " select with ");
    query.writes = query.writes || is_write_word(statement.front());
    query.writes_unseen = query.writes_unseen || hides_write(statement);
  }
  return query;
}

std::vector<std::size_t> writes_after_commit(std::string_view sql) {
  std::vector<std::size_t> offsets;
  bool has_written = false, has_committed = false;
  for (std::size_t start = 0, end = 0; start < sql.size(); start = ++end) {
    while (end < sql.size() && sql[end] != ';') end += token_size(sql.substr(end));
    const Query statement = read_query(sql.substr(start, end - start));
    const bool writes = statement.writes || statement.writes_unseen;
    if (writes && has_committed) offsets.push_back(start);
    has_written = has_written || writes;
    has_committed = !writes && (has_committed || (has_written && statement.commits));
  }
  return offsets;
}

std::string without_values(std::string_view sql) {
  constexpr std::size_t kLongest = 400;
  std::string text;
  while (!sql.empty() && text.size() < kLongest) {
    const std::string_view token = sql.substr(0, token_size(sql));
    sql.remove_prefix(token.size());
    const auto first = static_cast<unsigned char>(token.front());
    if (std::isspace(first) != 0 || token.starts_with("--") || token.starts_with("/*")) {
      if (!text.empty() && !text.ends_with(' ')) text += ' ';
    } else if (first == '\'' || first == '$' || std::isdigit(first) != 0) {
      if (!text.ends_with('?')) text += '?';
    } else {
      text += token.substr(0, kLongest);
    }
  }
  return boost::trim_right_copy(text) + (sql.empty() ? "" : " ...");
}

bool commits_in_block(std::string_view sql) {
  return std::ranges::any_of(statements_of(sql), [](const Tokens& statement) {
    return statement.front() == "do" &&
           boost::contains(boost::erase_all_copy(boost::join(statement, ""), " "), "commit;");
  });
}

std::string on_next_day(std::string_view sql) {
  const auto uses_rows = [](const Tokens& statement) {
    return is_among(statement.front(), " select with insert update delete merge begin commit ");
  };
  if (!std::ranges::all_of(statements_of(sql), uses_rows)) return std::string(sql);
  std::string shifted;
  while (!sql.empty()) {
    const std::string name = boost::to_lower_copy(std::string(sql.substr(0, token_size(sql))));
    const std::string_view rest = sql.substr(name.size());
    const bool is_call = is_among(name, " now clock_timestamp statement_timestamp transaction_timestamp ") &&
                         rest.starts_with("()");
    const bool is_word =
        is_among(name, " current_timestamp localtimestamp current_date ") && !rest.starts_with('(');
    const std::string_view token = sql.substr(0, name.size() + (is_call ? 2 : 0));
    if ((is_call || is_word) && !shifted.ends_with('.')) {
      shifted.append("(select ")
          .append(token)
          .append(name == "current_date" ? " + 1" : " + interval '24 h'")
          .append(" as \"" + name + "\")");
    } else {
      shifted += token;
    }
    sql.remove_prefix(token.size());
  }
  return shifted;
}

// Each value follows its length, also in an array. A numeric has four fields and then digits in base 10,000.
std::string binary_ids_in(std::string_view bytes) {
  const auto number = [&](std::size_t at, std::size_t size) {
    std::uint64_t value = 0;
    for (const char byte : bytes.substr(at, size)) value = value << 8U | static_cast<unsigned char>(byte);
    return value;
  };
  std::string text;
  for (std::size_t at = 4; at < bytes.size(); ++at) {
    const std::size_t size = number(at - 4, 4);
    if (size > bytes.size() - at) continue;
    if (size == 4 || size == 8) text += " " + std::to_string(number(at, size));
    if (size == 16) text += " " + boost::algorithm::hex_lower(std::string(bytes.substr(at, size)));
    if (size == 12 || size == 14)
      text += " " + std::to_string((number(at + 8, 2) * 10'000 + number(at + 10, 2)) * 10'000 +
                                   number(at + 12, size - 12));
  }
  return text;
}

// True: it is the COMMIT of something that was written.
bool DatabaseSession::run(const std::string& sql) {
  if (std::exchange(is_over_, false)) has_changed_rows_ = has_written_unseen_ = has_asked_ = false;
  const Query query = read_query(sql);
  is_open_ = is_open_ || query.begins;
  has_written_unseen_ = has_written_unseen_ || query.writes_unseen;
  if (query.writes || query.writes_unseen) {
    is_writing_ = true;
    last_write_ = sql;
  }
  return query.commits && (is_writing_ || has_changed_rows_ || has_written_unseen_);
}

std::string DatabaseSession::sql_of(char type, std::string_view body) const {
  const std::string first = text_until_zero(body);
  const auto bound = prepared_.find(text_until_zero(body));
  return type == 'Q' ? first : type == 'B' && bound != prepared_.end() ? bound->second : "";
}

bool DatabaseSession::asks_for_commit(char type, std::string_view body) {
  if (type == 'P') {
    const std::string name = text_until_zero(body);
    prepared_[name] = text_until_zero(body);
  }
  const bool commits = (type == 'Q' || type == 'B') && run(sql_of(type, body));
  // Outside a transaction a write commits when the client is done with it.
  const bool ends_write = (type == 'Q' || type == 'S') && is_writing_ && !is_open_;
  return (commits || ends_write) && !std::exchange(has_asked_, true);
}

bool DatabaseSession::tells_of_commit(char type, std::string_view body) {
  if (type == 'E') is_undone_ = true;
  if (type == 'C') {
    const std::string tag = text_until_zero(body);  // "INSERT 0 1" has changed something, "UPDATE 0" has not
    // A client may send its next query before it has the answer to the last.
    if (std::exchange(is_over_, false)) has_changed_rows_ = false;
    has_changed_rows_ = has_changed_rows_ || (read_query(tag).writes && !tag.ends_with(" 0"));
    is_undone_ = tag == "ROLLBACK";  // to a savepoint too, but then more follows
    writes_after_commit_ = tag != "COMMIT" && (writes_after_commit_ || read_query(tag).writes);
    has_committed_ = has_committed_ || (tag == "COMMIT" && (has_changed_rows_ || has_written_unseen_));
  }
  if (type != 'Z') return false;
  is_writing_ = false;
  is_open_ = body != "I";
  // After COMMIT AND CHAIN or "commit; begin", the next transaction is already open.
  if (std::exchange(has_committed_, false)) {
    has_asked_ = false;
    is_over_ = !is_open_ || !writes_after_commit_;
    return true;
  }
  if (is_open_ || std::exchange(is_over_, true)) return false;
  return !is_undone_ && (has_changed_rows_ || has_written_unseen_);
}

}  // namespace ackboard::trial
