// The usual terms for the keys whose stored spelling is Ackboard's own. A file may use either. The engine and
// the JSON reports know only the stored one.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace ackboard {

// The object in which a key stands. A worker is also a part.
enum class KeyScope : std::uint8_t { part, worker, goals, expect };

struct UsualKey {
  std::string_view usual, stored;
  KeyScope scope = KeyScope::part;
};

inline constexpr UsualKey kUsualKeys[] = {
    {"max_attempts", "tries"},
    {"counts_requeues", "counts_given_back"},
    {"max_in_flight", "unsettled_limit"},
    {"deduplication_window", "drops_repeats_for"},
    {"deduplicate_by", "known_by"},
    {"idempotent_producer", "drops_retries"},
    {"survives_crash", "outlives_crash"},
    {"partial_batch_response", "lists_failures"},
    {"concurrency", "workers", KeyScope::worker},  // other parts have a "concurrency" of their own
    {"partially_applied", "half_done", KeyScope::goals},
    {"false_failures", "told_wrong", KeyScope::goals},
    {"fail", "miss", KeyScope::expect},
};

// The usual terms for values. other_spellings() makes the reader accept them.
inline constexpr UsualKey kUsualWords[] = {{"producer", "users"},  {"response", "answer"},
                                           {"processing", "work"}, {"reject", "refuse"},
                                           {"pass", "meet"},       {"fail", "miss"}};

inline std::string with_last_key(std::string_view path, KeyScope scope, std::string_view UsualKey::*from,
                                 std::string_view UsualKey::*to) {
  const std::size_t start = path.rfind('.') + 1;
  for (const UsualKey& key : kUsualKeys) {
    const bool applies = key.scope == scope || (key.scope == KeyScope::part && scope == KeyScope::worker);
    if (applies && path.substr(start) == key.*from) return std::string(path.substr(0, start)).append(key.*to);
  }
  return std::string(path);
}

// Each takes a key, or a dotted path that ends in one, and returns it unchanged if it has no other name.
inline std::string usual_key(std::string_view path, KeyScope scope) {
  return with_last_key(path, scope, &UsualKey::stored, &UsualKey::usual);
}

inline std::string stored_key(std::string_view path, KeyScope scope) {
  return with_last_key(path, scope, &UsualKey::usual, &UsualKey::stored);
}

// Takes a key, a kind or a choice, but never a name that the user chose.
inline std::string_view usual_name(std::string_view name) {
  for (const UsualKey& key : kUsualKeys)
    if (key.stored == name && key.scope != KeyScope::worker) return key.usual;
  for (const UsualKey& word : kUsualWords)
    if (word.stored == name) return word.usual;
  return name;
}

// Replaces the stored key wherever the text has it between two `quote` characters.
inline std::string with_usual_key(std::string text, const UsualKey& key, char quote) {
  const std::string quoted = quote + std::string(key.stored) + quote;
  for (std::size_t at = text.find(quoted); at != std::string::npos; at = text.find(quoted, at + 1))
    text.replace(at + 1, key.stored.size(), key.usual);
  return text;
}

// The text with the usual term for each `key` and each "word" that has one.
inline std::string in_usual_terms(std::string text) {
  for (const UsualKey& key : kUsualKeys)
    if (key.scope != KeyScope::worker) text = with_usual_key(std::move(text), key, '`');
  for (const UsualKey& word : kUsualWords) text = with_usual_key(std::move(text), word, '"');
  return text;
}

}  // namespace ackboard
