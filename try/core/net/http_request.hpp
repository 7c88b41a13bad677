// A parsed HTTP request. This header is free of Asio, so that a fuzzer can include it.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace ackboard::trial {

struct HttpRequest {
  std::string method, target, body;
  std::vector<std::pair<std::string, std::string>> fields;
  bool keep_alive = true;

  // The value of the first header with this name, ignoring case. Empty if there is none.
  [[nodiscard]] std::string field(std::string_view name) const;
};

}  // namespace ackboard::trial
