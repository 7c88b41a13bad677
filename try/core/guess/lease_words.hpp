// Guesses leases and unfinished work from the user's names, for a trial without a contract. The word lists
// are frozen.
#pragma once

#include "try/core/compare/run_clock.hpp"
#include "try/core/guess/change_sum.hpp"

namespace ackboard::trial {

// Whether a row of a rejected payment can expire. Returns nothing for a row that cannot block the payment.
std::optional<bool> guess_expiry(const History& history, const Job& job, const RowChange& row);
// Why a relay may be right to leave the row for later, or an empty string.
std::string guess_delay(const History& history, const RowChange& row, const RunClock& clock);
bool names_deadline(const std::string& name);
bool names_work_of_relay(const StorePlace& place);
// Whether the column counts attempts, or holds the last error.
bool names_trace_of_retry(const std::string& column, const ColumnSum& sum);
// Whether the shared rows of the fault-free run are all business data, and so hold no position of a relay.
bool shares_only_business_rows(const History& history);

}  // namespace ackboard::trial
