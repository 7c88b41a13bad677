// Checks that each name of --compare is one that the trial has seen.
#pragma once

#include <expected>

#include "try/core/history.hpp"

namespace ackboard::trial {

// Adds a doubt or a note for each entry that matched nothing.
void check_compare_entries(const History& history, TrialAnswer& answer);
// Fails if --compare has a name that the fault-free runs have not shown, and that cannot appear later.
std::expected<void, std::string> check_compare_option(const History& history);

}  // namespace ackboard::trial
