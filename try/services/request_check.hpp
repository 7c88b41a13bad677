// Checks the requests of a command to a server that also has the developer's own data.
#pragma once

#include <expected>
#include <functional>
#include <string>
#include <string_view>

namespace ackboard::trial {

struct CheckedRequest {
  std::size_t size = 0;  // 0 until the request is complete
  std::string denial{};
  std::string reply{};      // if it is not empty, the client gets it, and the server never sees the request
  bool starts_tls = false;  // after the reply
};

// Each connection has its own.
struct RequestCheck {
  std::function<CheckedRequest(std::string_view bytes)> first_request_in;
  // Changes the first bytes of the server, so that the client's requests stay readable.
  std::string (*greeting)(std::string bytes) = nullptr;
};

// Fails if the trial must not use the database.
using DatabaseRule = std::function<std::expected<void, std::string>(const std::string& database)>;

}  // namespace ackboard::trial
