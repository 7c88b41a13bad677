#include "try/sources/webhook/responses.hpp"

#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>

#include "try/core/compare/sequence.hpp"
#include "try/live/transcript.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array kRetryLaterStatuses{409, 423, 425, 429, 503};

}  // namespace

bool Responses::is_accepted_with(int status, const SentEvent& event) const {
  return status / 100 == 2 || (is_listed(event.form) && (status == 302 || status == 303 ||
                                                         (status == 307 && events_.is_from_browser(event))));
}

void Responses::record_rejection(Run& run, Job& job, const HttpAnswer& response) {
  const int status = last_status_ = response.status;
  run.response = response.body;
  run.trouble = "the endpoint responded to " + job.name() + " with status " + std::to_string(status);
  recorder.trace(run, "Your consumer responds with status " + std::to_string(status) +
                          (job.is_settled || run.has_other_types() || final_statuses_.all.contains(status)
                               ? "."
                               : ", so the sender will redeliver the event."));
  job.is_wanted_later = job.is_wanted_later || std::ranges::count(kRetryLaterStatuses, status) > 0;
  // Any status can hide a lease, but a key that the provider has rejected stays rejected.
  if (!job.first_rejected_at && !run.reused_key) job.first_rejected_at = loop.now();
}

bool Responses::is_final(int status, const Run& run) const {
  return final_statuses_.all.contains(status) && run.index >= history.fault_free_runs &&
         !(run.has_sequence() && run.is_reference());
}

void Responses::note_success(Job& job) {
  succeeded_.insert(job.id);
  job.refused_with = 0;
  if (job.role == JobRole::refused) job.role = JobRole::usual;
}

void Responses::give_up(Run& run, SentEvent& event, int status) {
  recorder.trace(run, "Your consumer responds with status " + std::to_string(status) +
                          ", which the sender takes as final.");
  if (!succeeded_.contains(event.job->id) && event.is_of_payment()) event.job->refused_with = status;
  event.job->is_answered = event.is_answered = true;
  events_.finish(event);
}

void Responses::note_redelivery(const Run& run, const SentEvent& event) {
  const bool is_known = events_.texts().is_built_in || !options.setting("shopify").empty();
  if (event.rejected_with / 100 == 4 && event.is_of_payment() && event.job->retried.status == 0 &&
      !is_known && final_statuses_.all.empty())
    event.job->retried = {event.rejected_with, run.moments.size()};
}

void Responses::transcribe_response(const std::optional<HttpAnswer>& response) {
  using Mark = TranscriptLine::Mark;
  transcribe(*this, {.peer = "response",
                     .request = response ? std::to_string(response->status) + " " + response->body : "none",
                     .mark = response && response->status / 100 == 2 ? Mark::none : Mark::error,
                     .kind = TranscriptLine::Kind::response});
}

std::string Responses::hint() const {
  if (last_status_ == 404 || last_status_ == 405) return " Check the path in --webhook.";
  // A consumer that has used the event, or gives another reason, has accepted its signature.
  if (recorder.mentions() > 0) return "";
  const std::string& body = history.fault_free().response;
  const bool may_be_signature =
      last_status_ == 400 && (body.empty() || boost::icontains(body + supervisor.last_output(), "sign"));
  if (!may_be_signature && last_status_ != 401 && last_status_ != 403) return "";
  return " This status often means a wrong signature: set --secret to the one that your code expects, or "
         "add "
         "your sender's signature with --headers. For another kind of event, use --event or --payload.";
}

}  // namespace ackboard::trial
