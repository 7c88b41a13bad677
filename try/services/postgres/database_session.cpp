#include "try/services/postgres/database_session.hpp"

#include <algorithm>
#include <boost/algorithm/hex.hpp>
#include <boost/algorithm/string.hpp>
#include <cstdint>
#include <utility>
#include <vector>

namespace ackboard::trial {
namespace {

std::string text_until_zero(std::string_view& body) {
  const std::string text(body.substr(0, body.find('\0')));
  body.remove_prefix(std::min(body.size(), text.size() + 1));
  return text;
}

}  // namespace

std::string on_next_day(std::string_view sql) {
  const auto uses_rows = [](const SqlTokens& statement) {
    return is_among(statement.front(), " select with insert update delete merge begin commit ");
  };
  if (!std::ranges::all_of(statements_of(sql), uses_rows)) return std::string(sql);
  std::string shifted;
  while (!sql.empty()) {
    const std::string name = boost::to_lower_copy(std::string(sql.substr(0, sql_token_size(sql))));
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
  if (!is_open_ && !is_writing_) writes_.clear();
  const Query query = read_query(sql);
  is_open_ = is_open_ || query.begins;
  has_written_unseen_ = has_written_unseen_ || query.writes_unseen;
  if (query.writes || query.writes_unseen) {
    is_writing_ = true;
    record_write(sql);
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
