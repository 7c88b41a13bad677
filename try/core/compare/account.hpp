// Related payments share an account: a customer, with its mail address and subscription. The account has an
// ID of its own, so each effect shows whether it belongs to a payment or to the account. One that belongs to
// the account may rightly happen once for both payments. All of these functions are pure.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

std::vector<const Job*> related_jobs(const Run& run);
Owners account_owners(const Run& run);
// Whether the run's reference has the same related payments, one after the other. It must then end as that
// did.
bool has_serial_twin(const History& history, const Run& run);
// Like times_of(), but also right for related payments.
std::uint32_t judged_times(const History& history, const Effect& effect, const Run& run, const Job& job);

// These take the run of the fault "related".
// Whether the second payment wrote less often than a payment usually does.
bool writes_less(const History& history, const Run& related);
// Whether the consumer processed the first payment as usual, so that the run says something about the second.
bool accepts_account(const History& history, const Run& related, bool changes_store);
// Whether the second payment left an amount of the account unchanged, or a count after fewer writes than
// usual.
bool ignores_second_payment(const History& history, const Run& related);

}  // namespace ackboard::trial
