// What a response file says about an API. The files in apis/ and those of --mock have one format, which
// docs/try-mocks.md describes.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "try/core/kind.hpp"

namespace ackboard::trial {

enum class ApiEffect : std::uint8_t {
  none,
  once,
  at_least_once,
  idempotent,               // the same request again changes nothing
  once_unless_interrupted,  // like a mail
};

inline bool may_be_repeated(ApiEffect effect) {
  return effect == ApiEffect::at_least_once || effect == ApiEffect::once_unless_interrupted;
}

struct MockResponse {
  std::optional<int> status{};
  std::optional<std::string> body{};
  bool is_json = false;  // `body` was a JSON value other than a string
  std::vector<std::pair<std::string, std::string>> headers{};

  [[nodiscard]] bool is_given() const { return status || body; }
};

struct KeyPlace {
  enum class Kind : std::uint8_t { header, field, argument };
  Kind kind = Kind::header;
  std::string name;  // a * in its last part stands for any text
};

// The rules of a host or of a route. A rule without a value is left to the next file.
struct ApiRules {
  std::optional<ApiEffect> effect{};
  std::optional<bool> has_keys{};
  std::optional<bool> assumes_keys{};  // a pass that rests on a key must say so
  std::optional<std::vector<KeyPlace>> key_places{};
  std::optional<bool> shares_keys{};                          // between the routes of an account
  std::optional<std::vector<std::string>> account_headers{};  // the first that a request has counts
  std::optional<std::chrono::seconds> key_lifetime{};
  std::optional<std::size_t> key_length{};
  std::optional<bool> key_stores_errors{};
  std::optional<bool> compares_requests{};  // otherwise a known key always gets the first response
  std::optional<std::string> unique{};      // the template of a value that the route accepts only once
  std::optional<std::string> adds{};        // a JSON template that is merged into a made-up response
  std::optional<MockResponse> on_changed_request{}, on_duplicate{};
  std::map<ErrorKind, MockResponse> errors{};
};

struct MockRoute {
  std::string method, path;                   // an empty method matches any; the path may have * and **
  std::string contains{};                     // in the query or the body
  std::map<std::string, std::string> when{};  // the values of fields; an empty one must be absent
  std::vector<std::string> mutations{};       // the request may have no other GraphQL mutation
  MockResponse response{};
  ApiRules rules{};
};

struct ApiFile {
  std::vector<std::string> hosts{};  // of a built-in file
  ApiRules rules{};
  std::vector<MockRoute> routes{};
};

}  // namespace ackboard::trial
