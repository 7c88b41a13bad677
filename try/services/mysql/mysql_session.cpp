#include "try/services/mysql/mysql_session.hpp"

#include <boost/algorithm/string.hpp>
#include <utility>

namespace ackboard::trial::mysql {
namespace {

// Rewrites the string or quoted name that starts at this offset. Returns the offset of its closing quote.
std::size_t requote(std::string& sql, std::size_t at, bool has_backslash_escapes) {
  const char quote = sql[at], standard = quote == '`' ? '"' : '\'';
  for (sql[at++] = standard; at < sql.size() && sql[at] != quote; ++at) {
    if (sql[at] == standard) sql[at] = '`';
    if (sql[at] != '\\' || quote == '`' || !has_backslash_escapes || at + 1 == sql.size()) continue;
    if (sql[++at] == '\'') sql[at - 1] = '\'';
  }
  if (at < sql.size()) sql[at] = standard;
  return at;
}

}  // namespace

std::string standard_sql(std::string sql, bool has_backslash_escapes) {
  for (std::size_t at = 0; at < sql.size(); ++at) {
    const std::string_view rest = std::string_view(sql).substr(at);
    const bool is_line_comment =
        rest.starts_with('#') ||
        (rest.starts_with("--") && (rest.size() == 2 || static_cast<unsigned char>(rest[2]) <= ' '));
    if (is_line_comment) {
      for (; at < sql.size() && sql[at] != '\n'; ++at) sql[at] = ' ';
    } else if (rest.starts_with("--")) {  // two signs, as in 1--1
      sql[at] = '+';
      sql[at + 1] = ' ';
    } else if (rest.starts_with("/*")) {
      at += sql_token_size(rest) - 1;
    } else if (rest.front() == '\'' || rest.front() == '"' || rest.front() == '`') {
      at = requote(sql, at, has_backslash_escapes);
    }
  }
  return sql;
}

std::string on_next_day(std::string sql) {
  const std::string standard = standard_sql(sql);
  const auto uses_rows = [](const SqlTokens& statement) {
    return is_among(statement.front(), " select with insert replace update delete begin start commit ");
  };
  if (!std::ranges::all_of(statements_of(standard), uses_rows)) return sql;
  std::string shifted;
  for (std::size_t at = 0, size = 0; at < standard.size(); at += size) {
    const std::string_view rest = std::string_view(standard).substr(at);
    size = sql_token_size(rest);
    const std::string name = boost::to_lower_copy(std::string(rest.substr(0, size)));
    // A precision may stand between the brackets.
    const std::string_view after = rest.substr(size, 3);
    const std::size_t brackets = after.starts_with("()")                          ? 2
                                 : after.starts_with('(') && after.ends_with(')') ? 3
                                                                                  : 0;
    const bool is_keyword =
        is_among(name, " current_timestamp localtimestamp current_date utc_timestamp utc_date ");
    const bool is_call = (brackets > 0 && is_among(name, " now sysdate curdate ")) ||
                         (brackets == 2 && name == "unix_timestamp");
    if ((!is_keyword && !is_call) || shifted.ends_with('.')) {
      shifted.append(sql, at, size);
      continue;
    }
    size += brackets;
    shifted.append("(")
        .append(sql, at, size)
        .append(name == "unix_timestamp" ? " + 86400)" : " + interval 1 day)");
  }
  return shifted;
}

Session::Verb Session::verb_of(const SqlTokens& words) {
  const std::string& first = words.front();
  const auto has = [&](const char* word) { return std::ranges::count(words, word) > 0; };
  if (first == "begin" || (first == "start" && has("transaction"))) return Verb::begin;
  if (first == "rollback") return has("to") ? Verb::other : Verb::rollback;
  if (first == "xa") return has("commit") ? Verb::commit : has("rollback") ? Verb::rollback : Verb::other;
  if (is_among(first, " commit lock truncate alter rename ") ||
      (is_among(first, " create drop ") && !has("temporary")))
    return Verb::commit;
  if (const auto name = std::ranges::find(words, "autocommit"); first == "set" && words.end() - name > 2) {
    // The value may be a variable or a parameter. Then only the server's status shows a commit.
    if (is_among(name[2], " 0 off false 'off' ")) return Verb::autocommit_off;
    return is_among(name[2], " 1 on true 'on' ") ? Verb::autocommit_on : Verb::other;
  }
  if (first == "call") return Verb::call;
  const Query query = read_query(boost::join(words, " "));
  return query.writes || first == "load" ? Verb::write
         : query.writes_unseen           ? Verb::hidden_write
                                         : Verb::other;
}

bool Session::ends_in_commit(Verb verb, bool autocommits) {
  return verb == Verb::commit || verb == Verb::begin || (verb == Verb::autocommit_on && !autocommits);
}

bool Session::asks_for_commit(const std::string& sql) {
  verbs_.clear();
  answered_ = 0;
  if (!is_dirty_) {
    writes_.clear();
    has_changed_rows_ = false;
  }
  bool is_open = is_open_, autocommits = autocommits_, is_dirty = is_dirty_, asks = false;
  for (const SqlTokens& words : statements_of(sql)) {
    const Verb verb = verbs_.emplace_back(verb_of(words));
    if (ends_in_commit(verb, autocommits) || verb == Verb::rollback) {
      asks = (std::exchange(is_dirty, false) && verb != Verb::rollback) || asks;
      is_open = verb == Verb::begin;
    }
    if (verb == Verb::autocommit_off || verb == Verb::autocommit_on)
      autocommits = verb == Verb::autocommit_on;
    if (verb < Verb::write) continue;
    record_write(boost::join(words, " "));
    is_dirty = is_open || !autocommits;
    asks = asks || !is_dirty;
  }
  if (std::ranges::any_of(verbs_, [](Verb verb) { return verb >= Verb::write; })) last_write_ = sql;
  return asks;
}

bool Session::tells_of_commit(const Result& result) {
  if (!result.status) {  // only a deadlock ends the transaction
    if (result.error_code == kDeadlock) is_dirty_ = is_open_ = false;
    return false;
  }
  const Verb verb = answered_ < verbs_.size() ? verbs_[answered_] : Verb::other;
  if (verb != Verb::call || !result.is_table) ++answered_;  // a procedure's tables come before its own result
  bool has_committed = ends_in_commit(verb, autocommits_) && std::exchange(is_dirty_, false);
  if (verb == Verb::rollback) is_dirty_ = false;
  const bool has_changed =
      result.rows > 0 && (verb == Verb::write || (!result.is_table && verb != Verb::commit));
  has_changed_rows_ = has_changed_rows_ || has_changed;
  is_dirty_ = is_dirty_ || has_changed || verb > Verb::write;
  is_open_ = (*result.status & kInTransaction) != 0;
  autocommits_ = (*result.status & kAutocommit) != 0;
  has_backslash_escapes_ = (*result.status & kNoBackslashEscapes) == 0;
  if (!is_open_) has_committed = std::exchange(is_dirty_, false) || has_committed;
  return has_committed;
}

}  // namespace ackboard::trial::mysql
