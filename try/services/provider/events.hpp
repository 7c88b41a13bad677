// The events that the webhook source sends for a payment, and that the mock provider knows.
#pragma once

#include "try/services/provider/fields.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

// Templates for fill_template(). An extra event is empty if it cannot be derived from the options.
struct Events {
  std::string usual;
  std::string second;  // the same content under another event ID
  std::string older;   // about the same object in an earlier state
  std::string error;   // in the options
};

Events events_of(const TrialOptions& options);

// The value of --objects for a job. It is no JSON object if the option is invalid.
Fields object_changes(const TrialOptions& options, JobId id);

}  // namespace ackboard::trial
