// The client's side of the authentication plugins mysql_native_password and caching_sha2_password. This does
// no I/O.
#pragma once

#include "try/core/url.hpp"
#include "try/services/mysql/mysql_wire.hpp"

namespace ackboard::trial::mysql {

class Login {
 public:
  // The capabilities that the client asks for.
  static constexpr std::uint32_t kCapabilities = 0x1 | 0x8 | 0x200 | 0x2000 | 0x8000 | 0x80000;

  // Takes the password from the URL, or else from MYSQL_PWD.
  Login(const Url& url, std::string database);

  // The payload that answers a packet of the server other than OK and an error. It is nothing if none is due.
  std::optional<std::string> reply_to(std::string_view payload);
  // Set if the server asks for a plugin that is not supported.
  [[nodiscard]] const std::string& error() const { return error_; }

 private:
  [[nodiscard]] std::string proof() const;
  [[nodiscard]] std::string encrypted_password(std::string_view public_key) const;

  std::string user_, password_, database_, plugin_, nonce_, error_;
};

}  // namespace ackboard::trial::mysql
