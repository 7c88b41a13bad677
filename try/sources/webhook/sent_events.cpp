#include "try/sources/webhook/sent_events.hpp"

#include <algorithm>

#include "try/core/compare/sequence.hpp"
#include "try/core/guess/account_fields.hpp"
#include "try/core/net/trial_time.hpp"
#include "try/live/option_values.hpp"
#include "try/live/transcript.hpp"
#include "try/process/shifted_clock.hpp"
#include "try/services/provider/same_second.hpp"
#include "try/services/provider/stripe_objects.hpp"
#include "try/services/provider/stripe_version.hpp"
#include "try/sources/message/properties.hpp"
#include "try/sources/webhook/senders.hpp"

namespace ackboard::trial {

SentEvents::SentEvents(const TrialContext& context)
    : TrialContext(context), path_(webhook_url(options).rest) {
  if (path_.empty()) path_ = "/";
  if (const auto checked = check_webhook_option(options); !checked) loop.refuse(checked.error());
  for (const std::string& error : {texts_.error, headers_.error()}) {
    if (!error.empty()) loop.refuse(error);
  }
}

void SentEvents::renew_dates() {
  if (renew_stripe_dates()) texts_ = events_of(options);
}

bool SentEvents::is_too_early(const SentEvent& event) const {
  const auto earlier = std::ranges::count_if(sent_.at(event.job->id),
                                             [&](const SentEvent& each) { return each.form < event.form; });
  return is_listed(event.form) && static_cast<std::size_t>(earlier) + 1 < listed_number(event.form);
}

bool SentEvents::is_from_browser(const SentEvent& event) const {
  return is_listed(event.form) && request_for(event).method == "GET";
}

SentEvent& SentEvents::add(Run& run, const Message& message) {
  Job& job = run.job_of(message);
  // A sequence was created before its first delivery, and a repeat keeps its time.
  const std::list<SentEvent>& earlier = sent_[job.id];
  const std::time_t now = is_listed(message.form) && !earlier.empty()
                              ? earlier.front().created_at + age_in_seconds(earlier.front().form)
                              : trial_unix_time();
  const std::time_t created_at = now - age_in_seconds(message.form);
  job.is_settled = false;
  return sent_[job.id].emplace_back(SentEvent{&job, message.form, created_at});
}

SentEvent& SentEvents::latest_of(const Job& job) { return sent_.at(job.id).back(); }

void SentEvents::finish(SentEvent& event) {
  event.is_done = true;
  event.job->is_settled = std::ranges::all_of(sent_.at(event.job->id), &SentEvent::is_done);
}

HttpRequest SentEvents::request_for(const SentEvent& event) const {
  const Job& job = *event.job;
  const std::string& text = texts_.text_of(event.form, event.index);
  std::string body = with_account(fill_template(text, job.id), job, options.setting("account"));
  body = with_shared_second(body, options, job, event.form);
  if (texts_.is_built_in) body = in_stripe_version(body, options, history.runs[job.run]);
  const std::time_t now = trial_unix_time() + (history.runs[job.run].is_next_day ? kClockShift : 0);
  const EventHeaders::Event sent{job.id, body, now, event.created_at, event.form, event.index};
  if (!is_listed(event.form)) return {"POST", fill_template(path_, job.id), body, headers_.of(sent), false};
  const TrialOptions own = options_for(options, event.form);
  return {message_property(own, "method").value_or("POST"),
          fill_template(message_property(own, "path").value_or(path_), job.id), body,
          EventHeaders(own).of(sent), false};
}

void SentEvents::transcribe_event(const SentEvent& event) {
  const HttpRequest request = request_for(event);
  std::string name = options.setting("github") + options.setting("shopify");
  if (name.empty()) name = text_at(Fields::parse(request.body, nullptr, false), "type");
  if (sends_default_event(options)) name += " (the default; see --event and --payload)";
  transcribe(*this, {.peer = "message",
                     .request = request.method + " " + request.target + " " + name,
                     .kind = TranscriptLine::Kind::message});
}

}  // namespace ackboard::trial
