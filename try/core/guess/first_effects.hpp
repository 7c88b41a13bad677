// Before any habit is known, only a guess can tell whether a payment of the first run is finished.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// The places in which the first run has changed the rows of these owners.
std::set<StorePlace> changed_places(const History& history, const Owners& owners);
// Whether a relay seems to have the main part of the job's work ahead.
bool seems_unfinished(const History& history, const Job& job);

}  // namespace ackboard::trial
