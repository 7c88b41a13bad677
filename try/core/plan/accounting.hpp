// Accounts for each request of the fault-free run: it got its faults, others stand for them, or "Not tested"
// has the reason.
#pragma once

#include "try/core/plan/choices.hpp"

namespace ackboard::trial {

struct StepAccount {
  Moment moment;
  Omission faults = Omission::none;  // why no fault hit the step
  Omission error = Omission::none;   // why a request got no error
};

// One entry for each step at a service. Throws std::logic_error if the planner has left one out without a
// reason.
std::vector<StepAccount> account_for_steps(const Choices& choices);
// Adds those reasons, and the requests that were no step of any payment.
void add_untested_requests(const Choices& choices, TrialAnswer& answer);

}  // namespace ackboard::trial
