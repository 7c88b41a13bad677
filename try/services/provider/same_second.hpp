// Stripe's `created` and Shopify's `updated_at` have whole seconds, so two events can have the same time.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// Whether those times differ among the listed messages, or between the older and the usual one. `form` is any
// member of the group.
bool can_share_second(const TrialOptions& options, Form form);
// Gives the body the time of the last message in its group, if the job's fault asks for that.
std::string with_shared_second(const std::string& body, const TrialOptions& options, const Job& job,
                               Form form);

}  // namespace ackboard::trial
