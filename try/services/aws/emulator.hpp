// Sends requests to the server of --emulator.
#pragma once

#include <expected>

#include "try/core/net/address.hpp"
#include "try/core/net/http.hpp"

namespace ackboard::trial {

using AwsResponse = std::optional<HttpAnswer>;  // nothing if the connection must end

// Call this instead of assigning a body, because an SDK verifies the checksum of the old one.
void replace_aws_body(HttpAnswer& response, std::string body);

class AwsEmulator {
 public:
  // Fails the trial unless the address is that of an emulator which Ackboard may use.
  AwsEmulator(const TrialOptions& options, Loop& loop);

  // Returns nothing, and fails the trial, if the emulator does not respond, or if the request would take
  // someone's messages from a queue.
  Task<AwsResponse> forward(HttpRequest request);
  // Like forward(), but one at a time. moto can undo a write if two requests overlap.
  Task<AwsResponse> forward_in_turn(HttpRequest request);
  // Fails if the queue had messages when the trial first met it.
  Task<std::expected<void, std::string>> check_queue_was_empty(std::string queue_url, std::string region);
  [[nodiscard]] bool is_busy() const { return finished_turns_ < turns_; }
  [[nodiscard]] int port() const { return url_.port.value_or(80); }

 private:
  Task<bool> spares_older_messages(const HttpRequest* request);
  Task<AwsResponse> send(HttpRequest request);

  const TrialOptions& options_;
  Loop& loop_;
  Url url_{""};
  std::size_t turns_ = 0, finished_turns_ = 0;
};

}  // namespace ackboard::trial
