#include "try/services/sql/sql_text.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <cctype>

#include "try/core/limits.hpp"

namespace ackboard::trial {
namespace {

// Keywords and functions that write nothing. A name that is missing here only makes a trial longer.
constexpr std::string_view kOnlyReads =
    " select from join on using where and or not in exists any all some as by over filter values when then "
    "else "
    "distinct union lateral materialized limit offset row array cast varchar numeric count sum min max avg "
    "coalesce nullif greatest least now lower upper length md5 hashtext extract date_trunc version "
    "current_schema current_setting set_config to_regclass if ifnull concat replace database schema "
    "last_insert_id row_count "
    "found_rows convert_tz utc_timestamp unix_timestamp get_lock release_lock ";

bool is_of_word(char character) {
  const auto code = static_cast<unsigned char>(character);
  return (code >= 'a' && code <= 'z') || (code >= 'A' && code <= 'Z') || (code >= '0' && code <= '9') ||
         code == '_' || code > 127;
}

// A space or a comment.
bool is_blank(std::string_view token) {
  const char first = token.front();
  return token.size() == 1 ? std::isspace(static_cast<unsigned char>(first)) != 0
                           : first == '-' || first == '/';
}

bool is_write_word(const std::string& word) {
  return is_among(word, " insert update delete merge copy replace ");
}

char in_lower_case(char letter) {
  return letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
}

bool is_keyword(std::string_view token, std::string_view keyword) {
  return token.size() == keyword.size() && std::ranges::equal(token, keyword, {}, in_lower_case);
}

bool hides_write(const SqlTokens& statement) {
  if (is_among(statement.front(), " call do execute ")) return true;
  if (!is_among(statement.front(), " select with ")) return false;
  const auto is_hidden = [](const std::string& one, const std::string& next) {
    const bool is_name = is_of_word(one.front()) || one.front() == '"';
    if (next == "(") return is_name && !one.starts_with("pg_") && !is_among(one, kOnlyReads);
    return (one == "(" || one == ")") && is_write_word(next) && next != "replace";
  };
  return std::adjacent_find(statement.begin(), statement.end(), is_hidden) != statement.end();
}

// `start` is the index after a verb, a comma or a JOIN.
void add_table_at(const SqlTokens& words, std::size_t start, std::vector<TableName>& tables) {
  constexpr std::size_t kLongestName = 66;
  const auto name = [&](std::size_t at) {
    return boost::erase_all_copy(words[at].substr(0, kLongestName), "\"");
  };
  while (start < words.size() &&
         is_among(words[start], " into from only table ignore quick delayed low_priority high_priority "))
    ++start;
  if (start >= words.size() || !is_sql_name(words[start])) return;
  std::string schema;
  for (; start + 2 < words.size() && words[start + 1] == "."; start += 2) schema = name(start);
  tables.push_back({schema, name(start)});
}

}  // namespace

bool is_among(const std::string& word, std::string_view words) {
  for (std::size_t at = words.find(word, 1); at != words.npos; at = words.find(word, at + 1)) {
    if (words[at - 1] == ' ' && at + word.size() < words.size() && words[at + word.size()] == ' ')
      return true;
  }
  return false;
}

bool is_sql_name(const std::string& token) {
  return token.front() == '"' ||
         (is_of_word(token.front()) && std::isdigit(static_cast<unsigned char>(token.front())) == 0);
}

std::string unquoted_name(std::string token) {
  std::erase(token, '"');
  return token;
}

std::size_t sql_token_size(std::string_view sql) {
  const auto word_end = [&](std::size_t at) {
    const char *const start = sql.data(), *const end = start + sql.size();
    const char* next = start + at;
    while (next < end && is_of_word(*next)) ++next;
    return static_cast<std::size_t>(next - start);
  };
  const auto behind = [&](std::string_view end, std::size_t from) {
    const std::size_t at = sql.find(end, from);
    return at == std::string_view::npos ? sql.size() : at + end.size();
  };
  const char first = sql.front();
  if (is_of_word(first)) return word_end(1);
  if (first == '-' && sql.starts_with("--")) return behind("\n", 2);
  if (first == '/' && sql.starts_with("/*")) return behind("*/", 2);
  if (first == '\'' || first == '"') return behind(sql.substr(0, 1), 1);
  if (first != '$') return 1;
  const std::size_t tag = word_end(1) + 1;  // $body$ ... $body$
  return tag <= sql.size() && sql[tag - 1] == '$' ? behind(sql.substr(0, tag), tag) : 1;
}

std::vector<SqlTokens> statements_of(std::string_view sql, std::optional<std::size_t> most_kept) {
  std::vector<SqlTokens> statements(1);
  for (std::size_t tokens = 1; !sql.empty(); ++tokens) {
    if (!most_kept) check_limit("an SQL query", tokens, limits::kSqlTokens);
    const std::string_view token = sql.substr(0, sql_token_size(sql));
    sql.remove_prefix(token.size());
    if (token.front() == ';') {
      statements.emplace_back();
    } else if (!is_blank(token) && statements.back().size() < most_kept.value_or(SIZE_MAX)) {
      for (char& each : statements.back().emplace_back(token)) each = in_lower_case(each);
    }
  }
  std::erase(statements, SqlTokens());
  return statements;
}

Query read_query(std::string_view sql) { return read_query(statements_of(sql)); }

Query read_query(const std::vector<SqlTokens>& statements) {
  Query query;
  for (const SqlTokens& statement : statements) {
    query.begins = query.begins || is_among(statement.front(), " begin start ");
    query.commits = query.commits || is_among(statement.front(), " commit end ");
    query.reads = query.reads || is_among(statement.front(), " select with ");
    query.writes = query.writes || is_write_word(statement.front());
    query.writes_unseen = query.writes_unseen || hides_write(statement);
  }
  return query;
}

std::vector<std::size_t> writes_after_commit(std::string_view sql, bool commits_each_statement) {
  std::vector<std::size_t> offsets;
  if (sql.find(';') == sql.npos) return offsets;
  bool has_written = false, has_committed = false, has_begun = false;
  for (std::size_t start = 0, end = 0; start < sql.size(); start = ++end) {
    while (end < sql.size() && sql[end] != ';') end += sql_token_size(sql.substr(end));
    const Query statement = read_query(sql.substr(start, end - start));
    const bool writes = statement.writes || statement.writes_unseen;
    if (writes && has_committed) offsets.push_back(start);
    has_written = has_written || writes;
    has_begun = statement.begins || (has_begun && !statement.commits);
    has_committed =
        writes ? commits_each_statement && !has_begun : has_committed || (has_written && statement.commits);
  }
  return offsets;
}

std::string without_values(std::string_view sql) {
  constexpr std::size_t kLongest = 400;
  std::string text;
  while (!sql.empty() && text.size() < kLongest) {
    const std::string_view token = sql.substr(0, sql_token_size(sql));
    sql.remove_prefix(token.size());
    const auto first = static_cast<unsigned char>(token.front());
    if (is_blank(token)) {
      if (!text.empty() && !text.ends_with(' ')) text += ' ';
    } else if (first == '\'' || first == '$' || std::isdigit(first) != 0) {
      if (!text.ends_with('?')) text += '?';
    } else {
      text += token.substr(0, kLongest);
    }
  }
  if (text.ends_with(' ')) text.pop_back();
  return sql.empty() ? text : text + " ...";
}

std::string without_long_strings(std::string_view sql) {
  constexpr std::size_t kLongest = 400;
  std::string text;
  while (!sql.empty()) {
    const std::string_view token = sql.substr(0, sql_token_size(sql));
    sql.remove_prefix(token.size());
    text += token.front() == '\'' && token.size() > kLongest ? "'...'" : token;
  }
  return text;
}

bool is_housekeeping(std::string_view sql) { return is_housekeeping(statements_of(sql)); }

bool is_housekeeping(const std::vector<SqlTokens>& statements) {
  return std::ranges::all_of(statements, [](const SqlTokens& words) {
    bool has_table = false;
    for (std::size_t at = 1; at < words.size(); ++at) {
      const std::string name = unquoted_name(words[at]);
      if (name == "get_lock" ||
          (name.starts_with("pg_") && boost::contains(name, "advisory") && !boost::contains(name, "unlock")))
        return false;
      if (words[at - 1] != "from") continue;
      if (name.starts_with("pg_") || is_among(name, " information_schema performance_schema dual "))
        return true;
      has_table = true;
    }
    return !has_table && (!hides_write(words) || std::ranges::count(words, "pg_notify") > 0);
  });
}

std::vector<std::string> notified_channels(std::string_view sql, const std::vector<std::string>& parameters) {
  std::vector<std::string> channels;
  for (const SqlTokens& words : statements_of(sql)) {
    if (words.front() == "notify" && words.size() > 1)
      channels.push_back(boost::erase_all_copy(words[1], "\""));
    for (std::size_t at = 2; at + 2 < words.size(); ++at) {
      const bool is_parameter = words[at] == "$";
      if (words[at - 2] != "pg_notify" || !is_among(words[at + (is_parameter ? 2 : 1)], " , : ")) continue;
      const std::size_t index =
          is_parameter ? std::strtoul(words[at + 1].c_str(), nullptr, 10) - 1 : SIZE_MAX;
      if (index < parameters.size()) channels.push_back(boost::to_lower_copy(parameters[index]));
      if (words[at].front() == '\'') channels.push_back(boost::erase_all_copy(words[at], "'"));
    }
  }
  return channels;
}

bool commits_in_block(const std::vector<SqlTokens>& statements) {
  return std::ranges::any_of(statements, [](const SqlTokens& statement) {
    return statement.front() == "do" &&
           boost::contains(boost::erase_all_copy(boost::join(statement, ""), " "), "commit;");
  });
}

std::string statement_summary(std::string_view sql) { return without_values(without_long_select_list(sql)); }

std::string without_long_select_list(std::string_view sql) {
  constexpr std::size_t kLongestList = 40;
  std::string text;
  std::vector<std::size_t> lists{0};  // for each open parenthesis, where its list begins in `text`, or 0
  for (std::size_t at = 0, size = 0; at < sql.size(); at += size) {
    size = sql_token_size(sql.substr(at));
    const std::string_view token = sql.substr(at, size);
    if (token == "(") lists.push_back(0);
    if (token == ")" && lists.size() > 1) lists.pop_back();
    const std::size_t list = is_keyword(token, "from") || token == ";" ? std::exchange(lists.back(), 0) : 0;
    if (list > 0 && token != ";" && text.size() - list > kLongestList) text.erase(list).append(" ... ");
    text += token;
    if (is_keyword(token, "select")) lists.back() = text.size();
  }
  return text;
}

std::vector<TableName> written_tables(const SqlTokens& statement) {
  std::vector<TableName> tables;
  const std::string& verb = statement.front();
  if (verb == "copy" && std::ranges::count(statement, "to") > 0) return tables;
  if (is_write_word(verb) || is_among(verb, " truncate call ")) add_table_at(statement, 1, tables);
  // MySQL can update or delete from each table of a join.
  bool is_in_join = verb == "update" || (verb == "delete" && statement.size() > 1 && statement[1] != "from");
  int depth = 0;
  for (std::size_t at = 1; at < statement.size(); ++at) {
    const std::string& word = statement[at];
    depth += word == "(" ? 1 : word == ")" ? -1 : 0;
    is_in_join = is_in_join && (depth > 0 || !is_among(word, " set where "));
    if ((is_in_join && depth == 0 && is_among(word, " , join from ")) || (verb == "load" && word == "into") ||
        (verb == "with" && is_among(statement[at - 1], " ( ) ") && is_write_word(word)))
      add_table_at(statement, at + 1, tables);
  }
  return tables;
}

std::vector<std::string> unlocked_tables(const SqlTokens& statement, bool holds_locks) {
  std::vector<TableName> sources;
  std::vector<bool> is_in_from{false};  // for each open parenthesis
  bool locks = false;
  for (std::size_t at = 1; at < statement.size(); ++at) {
    const std::string &word = statement[at], &before = statement[at - 1];
    if (word == "(") is_in_from.push_back(is_in_from.back() && is_among(before, " from join , ( "));
    if (word == ")" && is_in_from.size() > 1) is_in_from.pop_back();
    if (is_among(word, " select where group having order limit union intersect except set returning for "))
      is_in_from.back() = false;
    locks = locks || (word == "update" && is_among(before, " for key "));
    const bool is_target = at == 1 && before == "delete";
    const bool opens_list =
        (word == "from" && before != "distinct" && !is_target) ||
        (word == "using" && is_among(statement.front(), " delete merge ") && !is_in_from.back());
    if (opens_list) is_in_from.back() = true;
    const bool precedes_table =
        opens_list || word == "join" || (is_in_from.back() && is_among(word, " , ( "));
    if (precedes_table && at + 1 < statement.size() && !is_among(statement[at + 1], " select lateral "))
      add_table_at(statement, at + 1, sources);
  }
  // FOR UPDATE may spare a joined table, and does not reach into a subquery.
  if (locks && holds_locks && statement.front() == "select" && sources.size() == 1) return {};
  std::vector<std::string> tables;
  tables.reserve(sources.size());
  for (TableName& each : sources) tables.push_back(std::move(each.table));
  return tables;
}

std::string statement_name(std::string_view sql) {
  const std::vector<SqlTokens> statements = statements_of(sql);
  for (const SqlTokens& words : statements) {
    const auto write = std::ranges::find_if(words, is_write_word);
    const bool writes = write == words.begin() || (words.front() == "with" && write != words.end());
    if (!writes && !is_among(words.front(), " select with call ")) continue;
    auto word = writes ? write : words.begin();
    std::string name = *word == "with" ? "select" : *word;
    if (const auto from = std::ranges::find(words, "from"); name == "select" && from != words.end()) {
      word = from;
    } else {
      ++word;
    }
    for (; word != words.end() && is_among(*word, " into from only ignore low_priority "); ++word) {
      if (is_among(*word, " into from ")) name += " " + *word;
    }
    while (words.end() - word > 2 && word[1] == ".") word += 2;
    if (word != words.end() && is_sql_name(*word))
      name += " " + boost::erase_all_copy(word->substr(0, 64), "\"");
    return name;
  }
  return statements.empty() || !is_sql_name(statements[0][0]) ? "" : statements[0][0].substr(0, 64);
}

std::set<std::string> names_in_sql(const std::vector<SqlTokens>& statements) {
  std::set<std::string> names;
  for (const SqlTokens& words : statements) {
    for (std::size_t i = 0; i < words.size(); ++i) {
      if (words[i].front() == '\'') continue;
      names.insert(unquoted_name(words[i]));
      if (i >= 2 && words[i - 1] == ".") names.insert(unquoted_name(words[i - 2] + "." + words[i]));
    }
  }
  return names;
}

}  // namespace ackboard::trial
