#include "try/secrets/credentials.hpp"

#include <algorithm>
#include <array>
#include <cctype>

#include "io/document/document.hpp"
#include "io/text/decimal_text.hpp"
#include "io/text/percent_coding.hpp"
#include "io/text/spelling.hpp"
#include "try/core/url.hpp"

namespace ackboard::trial {
namespace {

using WordList = std::initializer_list<std::string_view>;

bool has_any_part(std::string_view text, WordList parts) {
  return std::ranges::any_of(
      parts, [&](std::string_view part) { return text.find(part) != std::string_view::npos; });
}

// "api_key_2" for "apiKey2" and for "API-KEY-2".
std::string in_snake_case(std::string_view name) {
  std::string words;
  for (std::size_t at = 0; at < name.size(); ++at) {
    const bool starts_word = at > 0 && std::islower(static_cast<unsigned char>(name[at - 1])) != 0 &&
                             std::isupper(static_cast<unsigned char>(name[at])) != 0;
    if (starts_word || is_digit(name[at])) words += '_';
    words += name[at] == '-' ? '_' : name[at];
  }
  return lower_case(words);
}

bool describes_message(const std::string& header) {
  const std::string name = "_" + in_snake_case(header), last = name.substr(name.rfind('_') + 1);
  const WordList words{"accept",   "agent", "date", "domain",    "encoding", "event", "host",
                       "language", "task",  "time", "timestamp", "topic",    "type",  "version"};
  return std::ranges::count(words, last) > 0 && !is_secret_name(header);
}

bool is_name_character(char each) {
  return std::isalnum(static_cast<unsigned char>(each)) != 0 || each == '_' || each == '-';
}

// Each result is a view into the text.
std::vector<std::string_view> name_words_of(std::string_view text) {
  std::vector<std::string_view> words;
  for (std::size_t start = 0, end = 0; start < text.size(); start = ++end) {
    while (end < text.size() && is_name_character(text[end])) ++end;
    if (end > start) words.push_back(text.substr(start, end - start));
  }
  return words;
}

std::string_view after_any(std::string_view text, std::string_view characters) {
  return text.substr(std::min(text.size(), text.find_first_not_of(characters)));
}

std::string_view without_auth_scheme(std::string_view value) {
  for (const std::string_view scheme : {"bearer ", "basic ", "token ", "apikey "}) {
    if (lower_case(value.substr(0, scheme.size())) == scheme)
      return after_any(value.substr(scheme.size()), " ");
  }
  return value;
}

// The quoted or bare value that the text starts with.
std::string_view leading_value(std::string_view text) {
  if (text.starts_with("\\\"")) return without_auth_scheme(text.substr(2, text.find("\\\"", 2) - 2));
  if (!text.starts_with('"') && !text.starts_with('\'')) {
    text = without_auth_scheme(text);
    return text.substr(0, text.find_first_of(" \t\r\n&;'\""));
  }
  std::size_t end = 1;
  while (end < text.size() && text[end] != text.front())
    end += text[end] == '\\' && text.front() == '"' ? 2U : 1U;
  return without_auth_scheme(text.substr(1, end - 1));
}

// The value in `NAME=VALUE`, `"NAME": "VALUE"`, `--NAME VALUE` or `NAME 'VALUE'`. `rest` follows the name.
std::string_view value_of_name(std::string_view name, std::string_view rest) {
  const std::string_view sign = after_any(after_any(rest, "\\\"'"), " ");
  const bool has_sign = sign.starts_with('=') || sign.starts_with(':');
  const std::string_view value = after_any(has_sign ? sign.substr(1) : rest, " ");
  const bool is_quoted = value.starts_with('"') || value.starts_with('\'') || value.starts_with("\\\"");
  if (has_sign && (is_quoted || (sign.size() == rest.size() && !sign.starts_with("= "))))
    return leading_value(value);
  if (has_sign || !rest.starts_with(' ') || value.starts_with('-')) return {};
  return is_quoted || name.starts_with('-') || lower_case(name) == "bearer" ? leading_value(value) : "";
}

struct PasswordFlag {
  std::string_view program, flag;
  bool has_user = false;  // the value is USER:PASSWORD
};

constexpr std::array kPasswordFlags{PasswordFlag{"mysql", "-p"},         PasswordFlag{"mariadb", "-p"},
                                    PasswordFlag{"mongo", "-p"},         PasswordFlag{"cqlsh", "-p"},
                                    PasswordFlag{"sshpass", "-p"},       PasswordFlag{"rabbitmqadmin", "-p"},
                                    PasswordFlag{"sqlcmd", "-P"},        PasswordFlag{"redis-cli", "-a"},
                                    PasswordFlag{"valkey-cli", "-a"},    PasswordFlag{"curl", "-u", true},
                                    PasswordFlag{"curl", "--user", true}};

std::string_view value_of_password_flag(std::string_view text, std::size_t at) {
  for (const auto& [program, flag, has_user] : kPasswordFlags) {
    if (!text.substr(at).starts_with(flag) || text.rfind(program, at) == std::string_view::npos) continue;
    const std::string_view value = leading_value(after_any(text.substr(at + flag.size()), " ="));
    if (value.starts_with('-')) return {};
    return has_user && !value.ends_with(':') ? value.substr(value.find(':') + 1) : value;
  }
  return {};
}

bool has_token_prefix(std::string_view word) {
  constexpr std::size_t kShortestToken = 12;
  const WordList prefixes{"sk_",         "rk_",    "whsec_", "ghp_",  "gho_", "ghs_",
                          "github_pat_", "glpat-", "xoxb-",  "xoxp-", "AKIA", "eyJ"};
  return word.size() >= kShortestToken &&
         std::ranges::any_of(prefixes, [&](std::string_view prefix) { return word.starts_with(prefix); });
}

void add_url_logins(std::string_view text, std::vector<Credential>& found) {
  constexpr std::size_t kShortestKey = 12;
  for (std::size_t at = text.find("://"); at != std::string_view::npos; at = text.find("://", at + 1)) {
    const std::string login(leading_login(text.substr(at + 3)));
    const std::size_t colon = login.find(':');
    if (colon != std::string::npos) {
      const std::string password = login.substr(colon + 1);
      found.push_back({"", password, "://" + login.substr(0, colon + 1)});
      if (percent_decoded(password) != password) found.push_back({"", percent_decoded(password)});
    }
    // A long user name without a password is a key, as in Sentry's DSN.
    const bool is_role =
        text.substr(0, at).ends_with("postgres") || text.substr(0, at).ends_with("postgresql");
    if (!is_role && login.size() >= kShortestKey && colon >= login.size() - 1)
      found.push_back({"token", login.substr(0, colon)});
    for (const Credential& user : random_words_in(login.substr(0, colon))) found.push_back(user);
  }
}

}  // namespace

bool is_secret_name(std::string_view name) {
  const std::string lower = lower_case(name);
  if (lower.starts_with("--no-") || lower.starts_with("--skip-")) return false;  // such a flag has no value
  if (has_any_part(lower, {"password", "passwd", "passphrase", "secret", "token", "credential",
                           "authorization", "bearer", "cookie", "signature"}))
    return true;
  if (has_any_part(lower,
                   {"idempot", "routing", "partition", "primary", "dedup", "lookup", "bypass", "authsource"}))
    return false;
  return has_any_part(in_snake_case(name) + "_",
                      {"key_", "keys_", "pass_", "pwd_", "pw_", "auth_", "pin_", "sig_", "jwt_", "hmac_"});
}

std::vector<Credential> credentials_in(std::string_view text) {
  std::vector<Credential> found;
  add_url_logins(text, found);
  bool sets_login = false;
  for (const std::string_view word : name_words_of(text)) {
    const auto at = static_cast<std::size_t>(word.data() - text.data());
    const auto add = [&](std::string_view name, std::string_view value) {
      if (value.empty()) return;
      const auto size = static_cast<std::size_t>(value.data() - word.data());
      found.push_back({std::string(name), std::string(value), std::string(text.substr(at, size))});
    };
    // In "://user:password@", the user is not the name of a value.
    if (is_secret_name(word) && !text.substr(0, at).ends_with("//"))
      add(word, value_of_name(word, text.substr(at + word.size())));
    add("password", value_of_password_flag(text, at));
    // MySQL: IDENTIFIED [WITH plugin] BY 'password'
    sets_login = sets_login || lower_case(word) == "identified";
    if (sets_login && lower_case(word) == "by") {
      add("password", value_of_name(word, text.substr(at + word.size())));
      sets_login = false;
    }
    if (has_token_prefix(word)) add("token", leading_value(text.substr(at)));
  }
  return found;
}

std::vector<Credential> random_words_in(std::string_view text) {
  constexpr std::size_t kShortestRandomWord = 16, kFewestChanges = 5;
  std::vector<Credential> found;
  for (const std::string_view word : name_words_of(text)) {
    std::size_t changes = 0;
    for (std::size_t at = 1; at < word.size(); ++at)
      changes += is_digit(word[at]) != is_digit(word[at - 1]) ? 1U : 0U;
    if (word.size() >= kShortestRandomWord && changes >= kFewestChanges)
      found.push_back({"token", std::string(word)});
  }
  return found;
}

std::vector<Credential> private_headers_in(std::string_view json) {
  constexpr std::size_t kShortestPrivateValue = 9;
  std::vector<Credential> found;
  const Node headers = parse_document(json).root.value_or(Node{});
  for (const Member& header : headers.members) {
    const std::string_view value = without_auth_scheme(header.value.text);
    if (value.size() >= kShortestPrivateValue && !describes_message(header.name))
      found.push_back({header.name, std::string(value)});
  }
  return found;
}

}  // namespace ackboard::trial
