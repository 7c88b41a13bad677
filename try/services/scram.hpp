// The client's side of SCRAM-SHA-256, as RFC 5802 and RFC 7677 define it. This does no I/O.
#pragma once

#include <optional>
#include <string>

namespace ackboard::trial {

struct ScramLogin {
  std::string user, password, own_nonce;

  [[nodiscard]] std::string first_message() const;
  // Returns nothing if the server's challenge is invalid.
  [[nodiscard]] std::optional<std::string> final_message(const std::string& challenge) const;
};

}  // namespace ackboard::trial
