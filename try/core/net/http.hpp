// HTTP as a trial needs it: requests of the guest to the provider's mock, and events to the guest.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "try/core/net/loop.hpp"

namespace boost::asio::ssl {
template <class Stream>
class stream;
}

namespace ackboard::trial {

using TlsStream = asio::ssl::stream<tcp::socket&>;

struct HttpRequest {
  std::string method, target, body;
  std::vector<std::pair<std::string, std::string>> fields;
  bool keep_alive = true;

  // Of the first field of that name, in whatever case; else empty.
  [[nodiscard]] std::string field(std::string_view name) const;
};

struct HttpAnswer {
  int status = 200;
  std::string body;
  std::vector<std::pair<std::string, std::string>> fields{};
};

// What came with a request and belongs to the next.
using HttpRest = std::string;

// Nothing: the other side has gone, or sends no HTTP. Both readers throw LimitExceeded.
Task<std::optional<HttpRequest>> read_request(tcp::socket& socket, HttpRest& rest);
Task<bool> write_answer(tcp::socket& socket, const HttpAnswer& answer, bool keep_alive);
Task<std::optional<HttpRequest>> read_request(TlsStream& stream, HttpRest& rest);
Task<bool> write_answer(TlsStream& stream, const HttpAnswer& answer, bool keep_alive);

// An event to the guest, and its answer.
Task<bool> write_request(tcp::socket& socket, const HttpRequest& request);
// Skips interim responses, such as 103 Early Hints. A response to HEAD has no body.
Task<std::optional<HttpAnswer>> read_answer(tcp::socket& socket, bool is_for_head = false);

}  // namespace ackboard::trial
