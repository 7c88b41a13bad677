// Writes a trial's effects and questions, for people and in the form of a contract.
#pragma once

#include "io/json/json.hpp"
#include "io/text/layout.hpp"
#include "try/trial.hpp"

namespace ackboard {

inline constexpr const char* kEffectsTitle = "Without faults, one message";
inline constexpr const char* kEntriesTitle =
    "If a difference is harmless, add its entry to the contract's \"accept\"";

// "sends 1 request to /v1/charges (amount=999)".
std::vector<std::string> effect_phrases(const trial::TrialAnswer& answer);
// The member `effects` of a contract.
Json effects_json(const trial::TrialAnswer& answer);
// The members of `accept` that would settle the question.
Json entries_json(const trial::Question& question);
Json questions_json(const trial::TrialAnswer& answer);

// The place, its faults with their rows, and the entries.
std::string question_text(const trial::Question& question, const Style& style);
// One line for each question of a trial with a contract: the entry that would accept it.
std::vector<std::string> entry_lines(const trial::TrialAnswer& answer);

}  // namespace ackboard
