// The client's side of PostgreSQL's password authentication. This does no I/O.
//
// Sources: the PostgreSQL manual, "SASL Authentication", and RFC 7677.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "try/core/url.hpp"

namespace ackboard::trial {

using PostgresSettings = std::map<std::string, std::string>;

std::string int32_bytes(std::size_t value);

class PostgresLogin {
 public:
  // The URL must have the whole login, as that of login_url() does.
  PostgresLogin(const Url& url, std::string nonce);

  [[nodiscard]] std::string startup_message(PostgresSettings settings) const;
  // The body of the reply to an Authentication message. It is empty if none is due, and nothing if the method
  // is not supported.
  [[nodiscard]] std::optional<std::string> reply_to(std::string_view request) const;

 private:
  std::string user_, password_, database_, nonce_;
};

}  // namespace ackboard::trial
