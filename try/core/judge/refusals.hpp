// What a 4xx response means for its payment. A sender either retries after it or, with --final-status, gives
// the payment up. With --may-refuse, such a payment must be complete or have no net effect.
#pragma once

#include "try/core/compare/deviation.hpp"
#include "try/core/history.hpp"

namespace ackboard::trial {

// The places in which the payment has left a net change.
Deviations changes_of_refused(const History& history, const Job& job);
// What a refused payment has left: "charged", "written to ledger". Empty if it has no net effect.
std::string effect_of_refused(const History& history, const Job& job);

// Whether the payment is owed no longer if it has no net effect. One that no fault hit must still succeed.
bool may_stay_refused(const TrialOptions& options, const Run& run, const Job& job);

void add_refusal_clues(const TrialOptions& options, const History& history, const Run& run, TrialRow& row);
// Counts the payments that stayed refused.
void note_refusals(const History& history, TrialAnswer& answer);
// Adds each 4xx after which only a retry finished a payment.
void assume_retries(const History& history, const SourceKind& source, TrialAssumptions& assumptions);

}  // namespace ackboard::trial
