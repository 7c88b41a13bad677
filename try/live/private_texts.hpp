// Tells the private texts of an older table from its names, numbers, times and statuses.
#pragma once

#include "try/core/older_texts.hpp"
#include "try/live/table.hpp"

namespace ackboard::trial {

// Leaves out what was written for a payment of `known`, or of an earlier trial.
void add_private_texts(const StorePlace& place, const Table& table, const std::set<JobId>& known,
                       OlderTexts& texts);

}  // namespace ackboard::trial
