// Says what a trial compared and what it ignored, and checks the corrections of --compare.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// Fills in `compared` and `ignored`, and adds a doubt for what should have been compared and could not.
void add_coverage(const TrialOptions& options, const History& history, TrialAnswer& answer);
// Adds a doubt or a note for each entry of --compare that matched nothing.
void check_compare_entries(const History& history, TrialAnswer& answer);
// What is wrong with --compare, once the fault-free runs have shown the names. Empty if nothing is.
std::string compare_option_error(const History& history);
// "orders in PostgreSQL", or the name of a whole store.
// Whether only a clear difference in the store prevents a pass. Its users did not ask for it with --database.
bool is_read_unasked(const History& history, const std::string& store);

std::string place_text(const StorePlace& place);

}  // namespace ackboard::trial
