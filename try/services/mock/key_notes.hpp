// What the user must know about the idempotency keys on which a result rests.
#pragma once

#include "try/live/recorder.hpp"
#include "try/services/mock/api_call.hpp"

namespace ackboard::trial {

// `job` is the payment that the call belongs to.
void add_key_notes(const TrialContext& trial, const Job& job, const ApiCall& call,
                   const ProviderAnswer& answer);

}  // namespace ackboard::trial
