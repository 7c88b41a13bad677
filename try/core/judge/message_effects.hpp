// What one message does without faults, and whether that is what the contract's `effects` say.
#pragma once

#include <expected>

#include "try/core/compare/standard.hpp"

namespace ackboard::trial {

std::vector<ObservedEffect> observed_effects(const History& history);
// The values among them that a contract cannot hold, each with the reason.
std::map<std::string, std::string> unstorable_values(const History& history);
// By the effect's name, what the runs without faults did instead.
std::map<std::string, std::string> wrong_effects(const History& history);
// Fails if an effect of the contract is missing, but may still come, because the trial has lost its clock.
std::expected<void, std::string> check_late_effects(const History& history);
// Sentences on the first of them. The text is empty if the runs show no cause.
std::string cause_of_wrong_effects(const History& history);
// Whether the job began to write to a database, and then committed nothing.
bool abandons_write(const Job& job);
// How many of the effects have not begun for this job of the first run.
std::size_t absent_effects(const Contract& contract, const History& history, const Job& job);
// Whether the run has less of a counted effect than its payments should have together.
bool falls_short(const History& history, const ContractEffect& effect, const Run& run);
// Each table, key form, operation and column that a run has shown.
std::vector<std::string> seen_names(const History& history);

}  // namespace ackboard::trial
