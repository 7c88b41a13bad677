#include "try/services/proxy/redis_tables.hpp"

#include <algorithm>
#include <utility>

#include "try/core/limits.hpp"
#include "try/services/proxy/resp.hpp"

namespace ackboard::trial {
namespace {

bool has_digit(std::string_view text) { return text.find_first_of("0123456789") != text.npos; }

// "v2" and "line1" are names. "42", "cus_8Hx2" and a long random word are IDs.
bool is_key_id(std::string_view segment) {
  constexpr std::size_t kLongestName = 20;
  const auto capitals = std::ranges::count_if(segment, [](char each) { return each >= 'A' && each <= 'Z'; });
  if (segment.size() >= kLongestName && (has_digit(segment) || capitals > 4)) return true;
  return has_digit(segment.substr(0, std::max<std::size_t>(segment.size(), 2) - 1));
}

}  // namespace

std::string redis_key_form(std::string_view key) {
  // Without colons, the first word is the name: "done_try-1".
  const std::size_t word = key.find(':') == key.npos ? key.find_first_of("_-./|") : key.npos;
  const std::size_t kept = word != key.npos && !has_digit(key.substr(0, word)) ? word + 1 : 0;
  std::string form(key.substr(0, kept));
  for (std::size_t start = kept, end = 0; start <= key.size(); start = end + 1) {
    end = std::min(key.find(':', start), key.size());
    const std::string_view segment = key.substr(start, end - start);
    form.append(is_key_id(segment) ? "*" : segment).append(key.substr(end, 1));
  }
  return form;
}

std::vector<std::string> redis_read_command(const std::string& type, const std::string& key) {
  const std::string last = std::to_string(kMostSnapshotRows);
  if (type == "string") return {"MGET", key};
  if (type == "hash") return {"HGETALL", key};
  if (type == "set") return {"SMEMBERS", key};
  if (type == "list") return {"LRANGE", key, "0", last};
  if (type == "zset") return {"ZRANGE", key, "0", last, "WITHSCORES"};
  if (type == "stream") return {"XRANGE", key, "-", "+", "COUNT", std::to_string(kMostSnapshotRows + 1)};
  return {};
}

RedisKeyRows::RedisKeyRows(TableWriter& table, std::string type, std::string key, bool expires)
    : table_(table), type_(std::move(type)), key_(std::move(key)), expires_(expires) {
  PlaceInfo& info = table.info();
  info.is_key_value = true;
  info.is_stream = info.is_stream || type_ == "stream";
  if (type_ != "list" && type_ != "stream" && info.key.empty()) {
    info.key = {"key", "member"};
    info.unique = {"key", "member"};
  }
}

void RedisKeyRows::add_row(const std::vector<std::string>& names_and_values) {
  std::string row;
  pack_column(row, "key", key_);
  for (std::size_t i = 0; i + 1 < names_and_values.size(); i += 2)
    pack_column(row, names_and_values[i], names_and_values[i + 1]);
  if (expires_) pack_column(row, kExpiryColumn, "set");
  table_.add(row);
}

std::optional<std::string> RedisKeyRows::add(std::string_view element) {
  if (const std::vector<std::string_view> entry = resp_elements(element); entry.size() == 2)
    add_row(resp_words(entry[1]));  // a stream's entry is its ID and its fields
  if (!element.starts_with('$') || element.starts_with("$-"))
    return std::nullopt;  // null: the key has expired
  element.remove_prefix(element.find('\n') + 1);
  std::string word(element.substr(0, element.size() - 2));
  if (type_ != "hash" && type_ != "zset") {
    add_row({type_ == "set" ? "member" : "value", word});
    return std::nullopt;
  }
  std::optional<std::string> field = std::exchange(field_, std::nullopt);
  // A hash is a record if its fields are names, and a table if they are IDs.
  if (!field) {
    field_ = std::move(word);
  } else if (type_ == "zset" || is_key_id(*field)) {
    add_row({"member", *field, "value", word});
  } else {
    record_bytes_ += field->size() + word.size();
    check_limit("a Redis hash", record_bytes_, limits::kMessage);
    check_limit("a Redis hash", record_.size(), limits::kValues);
    record_[field == "key" || field == "member" ? *field + " field" : *field] = std::move(word);
  }
  return type_ == "hash" ? field : std::nullopt;
}

void RedisKeyRows::add_entry(std::string_view entry, const std::string& state) {
  const std::vector<std::string_view> parts = resp_elements(entry);
  if (parts.size() != 2) return;
  std::vector<std::string> words = resp_words(parts[1]);
  words.insert(words.begin(), {kStreamStateColumn, state});
  add_row(words);
}

void RedisKeyRows::finish() {
  std::vector<std::string> words;
  for (const auto& [field, value] : record_) words.insert(words.end(), {field, value});
  if (!words.empty()) add_row(words);
}

}  // namespace ackboard::trial
