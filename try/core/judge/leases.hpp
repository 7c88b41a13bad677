// Finds leases and retry delays in the stores. While one may be running, an unfinished payment is not lost.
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

}  // namespace ackboard::trial
