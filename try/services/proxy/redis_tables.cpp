#include "try/services/proxy/redis_tables.hpp"

#include <algorithm>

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

std::string& add_key_row(Table& table, const std::string& key) {
  pack_column(table.rows.emplace_back(), "key", key);
  return table.rows.back();
}

// A hash is a record if its fields are names, and a table if they are IDs.
void add_hash_rows(Table& table, const std::string& key, const std::vector<std::string>& words,
                   bool is_sorted_set) {
  std::map<std::string, std::string> record;
  for (std::size_t i = 0; i + 1 < words.size(); i += 2) {
    if (is_sorted_set || is_key_id(words[i])) {
      std::string& row = add_key_row(table, key);
      pack_column(row, "member", words[i]);
      pack_column(row, "value", words[i + 1]);
    } else {
      record[words[i] == "key" || words[i] == "member" ? words[i] + " field" : words[i]] = words[i + 1];
    }
  }
  if (record.empty()) return;
  std::string& row = add_key_row(table, key);
  for (const auto& [field, value] : record) pack_column(row, field, value);
}

void add_stream_rows(Table& table, const std::string& key, std::string_view reply) {
  for (const std::string_view entry : resp_elements(reply)) {
    const std::vector<std::string_view> parts = resp_elements(entry);
    if (parts.size() != 2) continue;
    const std::vector<std::string> words = resp_words(parts[1]);
    std::string& row = add_key_row(table, key);
    for (std::size_t i = 0; i + 1 < words.size(); i += 2) pack_column(row, words[i], words[i + 1]);
  }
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

void add_redis_rows(Table& table, const std::string& type, const std::string& key, std::string_view reply) {
  table.info.is_key_value = true;
  table.info.is_stream = type == "stream";
  if (type != "list" && type != "stream" && table.info.key.empty()) {
    table.info.key = {"key", "member"};
    table.info.unique = {"key", "member"};
  }
  if (type == "stream") return add_stream_rows(table, key, reply);
  if (reply == "*1\r\n$-1\r\n") return;  // the key has expired
  const std::vector<std::string> words = resp_words(reply);
  if (type == "hash" || type == "zset") return add_hash_rows(table, key, words, type == "zset");
  for (const std::string& word : words)
    pack_column(add_key_row(table, key), type == "set" ? "member" : "value", word);
}

}  // namespace ackboard::trial
