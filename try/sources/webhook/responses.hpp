// What the sender makes of an endpoint's response: a success, a rejection that it retries, or a final
// refusal.
#pragma once

#include "try/live/source.hpp"
#include "try/sources/webhook/final_statuses.hpp"
#include "try/sources/webhook/sent_events.hpp"

namespace ackboard::trial {

class Responses : private SourceContext {
 public:
  Responses(const SourceContext& context, SentEvents& events) : SourceContext(context), events_(events) {}

  // The return from a checkout usually ends in a redirect.
  [[nodiscard]] bool is_accepted_with(int status, const SentEvent& event) const;
  void record_rejection(Run& run, Job& job, const HttpAnswer& response);
  // Without a fault, a final status is an error like any other rejection.
  [[nodiscard]] bool is_final(int status, const Run& run) const;
  void note_success(Job& job);
  void give_up(Run& run, SentEvent& event, int status);
  // Stripe and Shopify retry after any status but 2xx. Of another sender, only the user knows that.
  void note_redelivery(const Run& run, const SentEvent& event);
  void transcribe_response(const std::optional<HttpAnswer>& response);
  [[nodiscard]] std::string hint() const;
  [[nodiscard]] bool ends_retries(int status) const { return final_statuses_.all.contains(status); }
  [[nodiscard]] int last_rejection() const { return last_status_; }

 private:
  SentEvents& events_;
  FinalStatuses final_statuses_{options};
  std::set<JobId> succeeded_;  // the sender has received a 2xx for these payments
  int last_status_ = 0;        // of a rejection
};

}  // namespace ackboard::trial
