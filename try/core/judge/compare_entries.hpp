// Checks that each name of --compare is one that the trial has seen.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// Adds a doubt or a note for each entry that matched nothing.
void check_compare_entries(const History& history, TrialAnswer& answer);
// What is wrong with the option, once the fault-free runs have shown the names. Empty if nothing is.
std::string compare_option_error(const History& history);

}  // namespace ackboard::trial
