// Judges the end state of a trial without a contract. Names decide what is business data.
#pragma once

#include <memory>

#include "try/core/compare/end_state.hpp"

namespace ackboard::trial {

std::unique_ptr<EndState> guessed_state(const History& history, const Run& run);

// The tables whose differences do not look like bookkeeping.
std::set<StorePlace> suspected_places(const History& history, const Run& run);
// Whether a row or a change that two types of event made is business data.
bool is_clear_repeat(const History& history, const Run& run, const Difference& repeat);
// Weighs the exact differences between a run and its reference by their names. The clear ones come first.
Differences without_bookkeeping(const History& history, const Run& run, const Differences& differences);
// The tables and columns whose differences may or may not be bookkeeping.
std::vector<std::string> unclear_names(const History& history, const Differences& differences);
// "payment 1 also sent to /v1/notes", or an empty string.
std::string unclear_request(const History& history, const Run& run);

// Whether the first run has changed anything but bookkeeping in the rows of these owners.
bool changes_business_data(const TrialOptions& options, const History& history, const Owners& owners);
// Whether a relay seems to have the main part of the work for this job of the first run ahead.
bool seems_unfinished(const TrialOptions& options, const History& history, const Job& job);
// The table that most likely stores the message: once, and with all its fields.
std::string likely_inbox(const History& history);

}  // namespace ackboard::trial
