// `ackboard try --review`: asks the user about the effects and differences of a trial, and saves the
// contract.
#pragma once

#include "cli/console.hpp"
#include "try/core/history.hpp"

namespace ackboard {

struct Review {
  trial::TrialOptions& options;  // receives the new contract
  const trial::History& history;
  trial::TrialAnswer& answer;  // is judged again
  bool has_terminal = false;
};

// Without a terminal, this accepts nothing, and adds effects only to a contract that has none.
void ask_about_trial(const Review& review, Console& console);
// Returns false after it has reported an error.
bool save_review(const std::string& file, const trial::TrialOptions& options, Console& console);

}  // namespace ackboard
