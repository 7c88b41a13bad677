#include "try/live/ready_sign.hpp"

#include "io/text/quoted_text.hpp"
#include "try/core/net/http.hpp"

namespace ackboard::trial {

ReadySign::ReadySign(const SourceContext& context) : SourceContext(context) {
  if (!sign_.empty() && !sign_.starts_with('/'))
    supervisor.watch_output([this](std::string_view output) { read(output); });
}

void ReadySign::attach(const ConsumerPointer& consumer) {
  if (sign_.empty()) return;
  const bool is_path = sign_.starts_with('/');
  consumer->start.missing_sign =
      is_path ? "nothing responded at " + sign_ + " on port " + std::to_string(consumer->port)
              : "it did not print " + in_quotes(sign_);
  if (is_path) loop.spawn(poll(consumer));
}

// As for a probe of Kubernetes, a redirect is a success.
Task<> ReadySign::poll(ConsumerPointer consumer) {
  HttpRequest request{"GET", sign_, "", {}, false};
  request.fields.emplace_back("Host", "127.0.0.1");
  std::string& missing = consumer->start.missing_sign;
  while (!missing.empty()) {
    co_await loop.sleep(Timeouts::kRelayPoll);
    if (consumer->is_dead || !loop.is_ok()) co_return;
    const ConnectionPointer connection = co_await port_.open(consumer);
    if (!connection) continue;
    asio::steady_timer timeout(loop.io(), Timeouts::kResponse);
    timeout.async_wait([connection](const ErrorCode& /*cancelled*/) { connection->close(); });
    co_await write_request(connection->socket, request);
    const std::optional<HttpAnswer> response = co_await read_answer(connection->socket);
    if (response)
      missing =
          response->status < 400 ? "" : sign_ + " responded with status " + std::to_string(response->status);
  }
  loop.notify();
}

// All processes share one pipe, but they start one after the other.
void ReadySign::read(std::string_view output) {
  for (const char each : output) {
    if (each != '\x1b' && !is_in_color_code_) unmatched_ += each;
    is_in_color_code_ =
        each == '\x1b' || (is_in_color_code_ && std::isalpha(static_cast<unsigned char>(each)) == 0);
  }
  const bool is_found = unmatched_.find(sign_) != std::string::npos;
  unmatched_.erase(0, unmatched_.size() - std::min(unmatched_.size(), sign_.size() - 1));
  if (!is_found) return;
  for (const ConsumerPointer& consumer : supervisor.all()) consumer->start.missing_sign.clear();
  loop.notify();
}

}  // namespace ackboard::trial
