// The built-in objects have the fields of several versions of Stripe's API. These functions reduce them to
// one.
#pragma once

#include <expected>

#include "try/trial.hpp"

namespace ackboard::trial {

// Fails if the value of --stripe-version is invalid.
std::expected<void, std::string> check_stripe_version_option(const std::string& version);

struct RemovedField {
  std::string name, version;  // "invoice.subscription" and "2025-03-31"
};
std::vector<RemovedField> removed_stripe_fields();

// The JSON of an event or a response, without the fields that --stripe-version or the workload leaves out.
// `requested` is the header Stripe-Version, with which a client chooses the version of its response.
std::string in_stripe_version(const std::string& json, const TrialOptions& options, const Workload& workload,
                              const std::string& requested = "");

}  // namespace ackboard::trial
