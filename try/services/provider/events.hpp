// The events that the webhook source sends for a payment, and that the mock provider knows.
#pragma once

#include <expected>

#include "try/services/provider/fields.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

// A template is no JSON where {number} has no quotes, so events are built for this job and turned back.
inline constexpr JobId kSampleJob = 987'654'321;
std::string as_template(const Fields& event);

// Templates for fill_template(). An extra event is empty if it cannot be derived from the options.
struct Events {
  std::string usual;
  std::string second;                 // the same content under another event ID
  std::string older;                  // about the same object in an earlier state
  std::string error;                  // in the options
  std::vector<std::string> siblings;  // of a built-in event
  std::string unrelated;
  std::map<Form, std::string> listed;
  bool is_built_in = false;
  bool may_reject_related = false, may_ignore_related = false;  // as in FurtherFaults

  [[nodiscard]] std::size_t count_of(Form form) const { return form == Form::siblings ? siblings.size() : 1; }
  // `index` tells the siblings apart.
  [[nodiscard]] const std::string& text_of(Form form, std::size_t index) const;
};

// The digit that tells the IDs of a payment's events apart.
char event_mark(Form form, std::size_t index);
// How long before its delivery the sender has created the event.
std::int64_t age_in_seconds(Form form);
// The template of a Stripe event for the sample job, with the ID and the time of this message of a sequence.
std::string listed_event(Fields event, Form form);
// The line of a trace for an event of another type.
std::string type_sentence(const std::string& body);

Events events_of(const TrialOptions& options);

// The value of --objects for a job. It is no JSON object if the option is invalid.
Fields object_changes(const TrialOptions& options, JobId id);
// Fails unless --objects maps known types or IDs to JSON objects.
std::expected<void, std::string> check_objects_option(const TrialOptions& options);

}  // namespace ackboard::trial
