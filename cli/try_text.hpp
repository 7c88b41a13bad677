// What came of a trial, for people.
#pragma once

#include <chrono>
#include <cstddef>
#include <string>
#include <vector>

#include "cli/terminal.hpp"
#include "try/trial.hpp"

namespace ackboard {

// One sentence first: the smallest break, or that there is none; then the table, and what was not put to the
// test.
std::string trial_text(const trial::TrialAnswer& answer, const Style& style);

// Its first sentence, or two.
std::string trial_verdict(const trial::TrialAnswer& answer);
// What would mend it: sentences.
std::vector<std::string> trial_advice(const trial::TrialAnswer& answer);

// One row for each moment, one column for each payment, and one for the board.
std::string trial_table(const trial::TrialAnswer& answer, const Style& style);

// "[#####...............] fault 10 of 36, 3 s", of what `TrialOptions::progress` was told last.
std::string trial_progress_text(std::size_t done, std::size_t all, std::chrono::milliseconds passed);

// With stars for those in addresses, for logs and reports are read by many.
std::string without_passwords(const std::string& text);

// Of --fault: the run that was asked for.
const trial::TrialRow& told_row(const trial::TrialAnswer& answer);

// One schedule, moment by moment.
std::string trial_story(const trial::TrialRow& row, const Style& style);

// A story with so many lines of what the guest wrote in one go at most: the last, for there is the cause.
std::vector<trial::StoryLine> with_short_output(const std::vector<trial::StoryLine>& story, std::size_t most);

// The same as a sequence diagram, for markdown.
std::string trial_diagram(const trial::TrialRow& row, trial::Transport transport);

}  // namespace ackboard
