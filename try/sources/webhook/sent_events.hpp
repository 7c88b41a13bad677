// The events that the sender has created, and the request for each attempt to deliver one.
#pragma once

#include <list>

#include "try/core/net/http.hpp"
#include "try/live/recorder.hpp"
#include "try/services/provider/events.hpp"
#include "try/sources/webhook/signature.hpp"

namespace ackboard::trial {

struct SentEvent {
  Job* job = nullptr;
  Form form = Form::usual;
  std::time_t created_at = 0;
  std::uint32_t attempts = 0;
  bool is_answered = false, is_done = false;
  std::size_t index = 0;  // among the siblings
  int rejected_with = 0;  // the status of its last rejection

  [[nodiscard]] bool is_of_payment() const { return form == Form::usual || is_listed(form); }
};

class SentEvents : private TrialContext {
 public:
  // Fails the trial if an option for the events is wrong.
  explicit SentEvents(const TrialContext& context);

  [[nodiscard]] const Events& texts() const { return texts_; }
  [[nodiscard]] const std::string& path() const { return path_; }
  // Call this before each run, because skipped time ages the dates of the built-in events.
  void renew_dates();
  [[nodiscard]] bool is_too_early(const SentEvent& event) const;
  [[nodiscard]] bool is_from_browser(const SentEvent& event) const;
  SentEvent& add(Run& run, const Message& message);
  SentEvent& latest_of(const Job& job);
  void finish(SentEvent& event);
  // Each attempt is signed again, because endpoints reject old signatures.
  [[nodiscard]] HttpRequest request_for(const SentEvent& event) const;
  void transcribe_event(const SentEvent& event);

 private:
  Events texts_ = events_of(options);
  EventHeaders headers_{options};
  std::string path_;
  std::map<JobId, std::list<SentEvent>> sent_;
};

}  // namespace ackboard::trial
