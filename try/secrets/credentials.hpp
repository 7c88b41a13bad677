// Finds passwords and tokens in the options of a trial. docs/try-ci.md lists the rules.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace ackboard::trial {

struct Credential {
  std::string name;  // as the text calls it, such as "X-Api-Key"; empty for the password of a URL
  std::string value;
  std::string before{};  // the text between the start of the name and the value
};

// True for "PGPASSWORD", "--api-key" and "accessToken", but not for "Idempotency-Key" or "author".
bool is_secret_name(std::string_view name);

// Finds the logins of URLs, values with a secret name, the password flags of common clients, and tokens with
// a well-known prefix. The text can be a URL, JSON, SQL or a shell command.
std::vector<Credential> credentials_in(std::string_view text);

// Long words that mix letters and digits as generated tokens do.
std::vector<Credential> random_words_in(std::string_view text);

// The values of a JSON object of headers, except those whose names say that they describe the message.
std::vector<Credential> private_headers_in(std::string_view json);

}  // namespace ackboard::trial
