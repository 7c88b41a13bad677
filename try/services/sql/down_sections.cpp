#include "try/services/sql/down_sections.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <map>
#include <set>
#include <sstream>

#include "io/text/spelling.hpp"
#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {
namespace {

bool is_up_word(const std::string& word) { return is_among(word, " up ups upgrade "); }

struct SectionMarker {
  std::string direction{};
  bool is_annotation = false;  // otherwise it may be an ordinary comment
};

// Reads "-- +goose Down", "-- migrate:down", "# --- !Downs", "-- //@UNDO" and "-- Down Migration".
SectionMarker section_marker_in(const std::string& line) {
  const std::size_t start = line.find_first_not_of("-#/= \t");
  if (start == std::string::npos || std::min(line.find("--"), line.find('#')) > start) return {};
  const std::string text =
      boost::trim_right_copy_if(lower_case(line.substr(start)), boost::is_any_of("-= \t\r"));
  if (text == "create above / drop below") return {"down", true};  // tern
  std::string first, second;
  std::istringstream(boost::replace_first_copy(text, ":", ": ")) >> first >> second;
  const bool names_tool = first.starts_with('+') && std::isalpha(static_cast<unsigned char>(first[1])) != 0;
  if (names_tool || first == "migrate:") return {second, true};
  if (text == "up migration" || text == "down migration") return {first, true};
  if (text.starts_with('!') || text.starts_with('@')) return {text.substr(1), true};
  return {text};
}

// What a statement does to the table, index or other object that it names first.
struct SchemaChange {
  enum class Kind : std::uint8_t { none, creates, replaces, adds, fills, removes, changes };
  Kind kind = Kind::none;
  std::string object{};
};

SchemaChange change_of(const ScriptPart& part) {
  using enum SchemaChange::Kind;
  if (part.kind == ScriptPart::Kind::command) return {changes};  // it may include a file
  std::vector<std::string> words;
  words.reserve(part.words.size());
  for (const std::string& word : part.words) words.push_back(lower_case(word));
  if (words.empty()) return {};
  const auto has = [&](std::string_view list) {
    return std::any_of(words.begin() + 1, words.end(),
                       [&](const auto& word) { return is_among(word, list); });
  };
  auto name = std::find_if(words.begin() + 1, words.end(), [](const std::string& word) {
    return !is_among(word,
                     " or replace unique temp temporary unlogged materialized table view index function "
                     "procedure trigger type schema sequence extension domain policy role if not exists "
                     "concurrently only into from ignore on ");
  });
  while (words.end() - name > 2 && name[1] == ".") name += 2;
  const std::string &verb = words.front(), object = name == words.end() ? "" : *name;
  if (verb == "create") return {has(" replace ") ? replaces : creates, object};
  if (is_among(verb, " insert copy ")) return {fills, object};
  if (is_among(verb, " drop delete truncate revoke ")) return {removes, object};
  if (is_among(verb, " update replace merge rename ")) return {changes, object};
  if (verb == "grant" || (verb == "alter" && has(" add enable ") && !has(" drop "))) return {adds, object};
  if (verb == "alter") return {has(" drop ") ? removes : changes, object};
  // Only its words tell what a call or a block does.
  const std::string text = lower_case(part.text);
  const bool may_remove = std::ranges::any_of(std::array{"drop", "delete", "remove", "truncate"},
                                              [&](const char* word) { return boost::contains(text, word); });
  const bool is_opaque = verb == "do" && !boost::contains(text, "create") && !boost::contains(text, "insert");
  return {is_opaque || (may_remove && is_among(verb, " do call select with ")) ? changes : none};
}

// The last change of each object, without those that only add rows or columns to an object that is there.
using LastChanges = std::map<std::string, SchemaChange::Kind>;

LastChanges last_changes_in(std::string_view sql, SqlDialect dialect) {
  using enum SchemaChange::Kind;
  LastChanges last;
  read_script(sql, dialect, [&](const ScriptPart& part) {
    const auto [kind, object] = change_of(part);
    if (!object.empty() && (!last.contains(object) || (kind != fills && kind != adds))) last[object] = kind;
  });
  return last;
}

// A section undoes something if it removes or changes an object other than its own, or restores one. "--
// Down" is also the marker of some tools, so under it any statement on an object of the earlier SQL counts.
bool undoes_something(std::string_view earlier, std::string_view section, const std::string& marker,
                      SqlDialect dialect) {
  using enum SchemaChange::Kind;
  const LastChanges before = last_changes_in(earlier, dialect);
  std::set<std::string> created;
  std::vector<SchemaChange> all;
  bool restores = false;  // an index or a trigger has a name of its own, and names its table later
  read_script(section, dialect, [&](const ScriptPart& part) {
    const SchemaChange& change = all.emplace_back(change_of(part));
    if (change.kind == creates || change.kind == replaces) created.insert(change.object);
    for (const std::string& word : part.words) {
      const auto found = before.find(lower_case(word));
      restores = restores || (change.kind == creates && found != before.end() && found->second == removes);
    }
  });
  return restores || std::ranges::any_of(all, [&](const SchemaChange& change) {
           const auto found = before.find(change.object);
           const bool is_destructive = change.kind == removes || change.kind == changes;
           if (found == before.end()) return is_destructive && !created.contains(change.object);
           return is_destructive || change.kind == replaces || found->second == removes || marker == "down";
         });
}

std::set<std::size_t> lines_with_comments(const std::string& sql, SqlDialect dialect) {
  std::set<std::size_t> lines;
  read_script(sql, dialect, [&](const ScriptPart& part) {
    if (part.kind == ScriptPart::Kind::comment) lines.insert(part.line);
  });
  return lines;
}

std::string text_until_down_marker(std::string_view sql) {
  std::string text;
  std::istringstream lines{std::string(sql)};
  for (std::string line; std::getline(lines, line) && !is_down_word(section_marker_in(line).direction);)
    text.append(line) += '\n';
  return text;
}

}  // namespace

bool is_down_word(const std::string& word) {
  return is_among(word, " down downs downgrade undo rollback revert ");
}

ForwardSql without_down_sections(const std::string& sql, SqlDialect dialect) {
  ForwardSql result;
  bool has_plain_up = false, is_down = false;
  std::size_t number = 0, end = 0, unreported = 0;
  std::istringstream lines(sql);
  for (std::string line; std::getline(lines, line);) {
    ++number;
    end = std::min(sql.size(), end + line.size() + 1);
    const auto [direction, is_annotation] = section_marker_in(line);
    if (is_up_word(direction) && (is_annotation || !is_down)) {
      has_plain_up = !is_annotation;
      is_down = false;
    }
    if (!is_down && is_down_word(direction)) {
      is_down = is_annotation ||
                (has_plain_up && lines_with_comments(sql, dialect).contains(number) &&
                 undoes_something(result.sql, text_until_down_marker(std::string_view(sql).substr(end)),
                                  direction, dialect));
      unreported = number;
    } else if (is_down && unreported != 0 &&
               line.find_first_not_of(" \t\r") < std::min(line.find("--"), line.find('#'))) {
      result.left_out.push_back(std::exchange(unreported, 0));
    }
    if (!is_down) result.sql += line;
    if (!lines.eof()) result.sql += '\n';
  }
  return result;
}

}  // namespace ackboard::trial
