// How a payment provider signs the events that it sends.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "try/trial.hpp"

namespace ackboard::trial {

// HMAC with SHA-256, in hexadecimal digits.
std::string hmac_sha256(std::string_view secret, std::string_view text);

// The value of the header Stripe-Signature: "t=1700000000,v1=...", over "1700000000.BODY".
std::string stripe_signature(std::string_view secret, std::int64_t unix_seconds, std::string_view body);

// The signatures of Standard Webhooks: "v1,BASE64" for each reading of the secret that libraries use.
std::string standard_signatures(std::string_view secret, std::string_view message_id,
                                std::int64_t unix_seconds, std::string_view body);

// The headers of an event: the signatures of Stripe and of Standard Webhooks, then those of --headers.
class EventHeaders {
 public:
  using List = std::vector<std::pair<std::string, std::string>>;
  struct Event {
    JobId job = 0;
    std::string message_id, body;
    std::int64_t unix_seconds = 0;
  };

  explicit EventHeaders(const TrialOptions& options);
  [[nodiscard]] const std::string& error() const { return error_; }
  // Of two headers with one name, the later counts.
  [[nodiscard]] List of(const Event& event) const;

 private:
  [[nodiscard]] std::string filled(const std::string& text, const Event& event) const;

  std::string secret_, signed_text_, error_;
  List templates_;
};

}  // namespace ackboard::trial
