// The URLs of brokers, databases and other servers.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace ackboard::trial {

// "postgres", "user:password@", "127.0.0.1", 5432, "/name?query". Without "://", all of the text is `rest`.
struct Url {
  explicit Url(std::string_view text);
  [[nodiscard]] bool has_bad_port() const { return port && (*port <= 0 || *port > 65535); }
  [[nodiscard]] std::string user() const;
  [[nodiscard]] std::string password() const;

  std::string scheme, credentials, host, rest;
  std::optional<int> port;
};

// "user:password" from the text that follows a URL's "://". Empty if the URL has no login.
std::string_view leading_login(std::string_view text);

// Replaces the password of every URL in the text with stars, because many people read logs and reports.
std::string without_passwords(const std::string& text);

}  // namespace ackboard::trial
