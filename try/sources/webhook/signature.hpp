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

// "2025-01-31T12:00:00.000Z".
std::string iso_time(std::int64_t unix_seconds);

// The headers of an event: those of its named sender, or else the signatures of Stripe and of Standard
// Webhooks, then those of --headers.
class EventHeaders {
 public:
  using List = std::vector<std::pair<std::string, std::string>>;
  struct Event {
    JobId job = 0;
    std::string body;
    std::int64_t unix_seconds = 0;
    std::int64_t created_at = 0;  // the time of the first attempt
    Form form = Form::usual;
    std::size_t index = 0;  // among the siblings
  };

  explicit EventHeaders(const TrialOptions& options);
  [[nodiscard]] const std::string& error() const { return error_; }
  // Of two headers with one name, the later counts.
  [[nodiscard]] List of(const Event& event) const;
  // These are the two parts of that list.
  [[nodiscard]] List defaults() const;
  [[nodiscard]] List signed_for(const Event& event) const;

 private:
  void add_templates(const std::string& json);
  [[nodiscard]] std::string filled(const std::string& text, const Event& event) const;

  std::string secret_, signed_text_, content_type_, error_;
  bool has_named_sender_;
  List templates_;
};

}  // namespace ackboard::trial
