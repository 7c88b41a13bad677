// Fails all requests of one payment to one dependency, until the consumer gives up or --outage has passed.
#pragma once

#include "try/live/waiter.hpp"

namespace ackboard::trial {

class LongOutage : private TrialContext {
 public:
  LongOutage(const TrialContext& context, Waiter& waiter);

  // Call this when the job's latest request has received the first error.
  void begin(Job& job);
  [[nodiscard]] bool is_on_for(const Job& job) const;
  // Call this for each later step. Returns the error for the job's latest request, or null.
  const ServiceError* error_for(Job& job);
  // Call this before that error is sent. A retry loop without pauses gets slow errors after a while.
  Task<> slow_down();

 private:
  [[nodiscard]] Millis elapsed() const { return std::chrono::floor<Millis>(loop.now_with_skips() - start_); }
  [[nodiscard]] bool has_left_consumer() const;
  [[nodiscard]] Millis time_of_last_retry() const;
  void lengthen_if_skipped();
  Task<> await_retries(Run& run);

  Waiter& waiter_;
  std::optional<Millis> given_length_;
  const Job* job_ = nullptr;
  Sight request_;  // the first one
  std::set<std::string> failed_operations_;
  std::uint32_t delivery_ = 0, exits_ = 0;
  Elapsed start_{0}, skipped_at_start_{0};
  Millis longest_pause_{0};  // between two attempts
};

}  // namespace ackboard::trial
