// Finds leases and retry delays in the stores. While one may be running, an unfinished payment is not lost.
// No name of a table, column, key or status has a meaning here.
//
// A time 360 days or more ahead means never. try/core/guess/queue_due_times.cpp finds when a queued job is
// due.
#pragma once

#include <optional>

#include "try/core/history.hpp"

namespace ackboard::trial {

// Whether what the run's unsettled payments left in the stores can expire: a key with a lifetime, or a row
// with a time. Returns nothing if the stores show no trace of them.
std::optional<bool> leaves_expiring_state(const History& history, const Run& run);

// Why a relay may be right not to have finished an acknowledged payment yet, such as "outbox.locked_until is
// still in the future". Returns an empty string if the latest snapshot shows no reason.
std::string relay_delay(const History& history, const Job& job);

// Whether the stores show that a relay has nothing left to do: each payment's rows, including its
// bookkeeping, are those of a finished one.
bool has_finished_rows(const History& history, const Run& run);
// Why work that is missing at the horizon is visibly due later, or an empty string.
std::string work_due_later(const History& history, const Run& run);
// Why a later run of a scheduled job may still do the missing work, or an empty string.
std::string why_work_may_return(const History& history, const Run& run);

}  // namespace ackboard::trial
