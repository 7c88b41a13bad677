// What came of a trial, for people.
#pragma once

#include <chrono>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "io/text/layout.hpp"
#include "try/trial.hpp"

namespace ackboard {

// The verdict, the run that explains it, the fix, the faults that did not pass, and what was not tested.
std::string trial_text(const trial::TrialAnswer& answer, const Style& style);

// The cause and the result of one run, in two sentences.
std::string run_explanation(const trial::TrialAnswer& answer, const trial::TrialRow& row);

// A table of the faults that did not pass or that differ from the simulation, a summary of the others, and a
// legend.
std::string trial_details(const trial::TrialAnswer& answer, const Style& style);

// The list "Not tested", including the faults that an early end skipped.
std::vector<std::string> untested(const trial::TrialAnswer& answer);

// Explains the words of all fault names, for --help.
std::string fault_legend(std::size_t columns);

// What a process printed, with each line indented and without control characters.
std::string quoted_output(std::string_view output);

// Of --fault: the run that was asked for.
const trial::TrialRow& told_row(const trial::TrialAnswer& answer);

// One schedule, moment by moment.
std::string trial_story(const trial::TrialRow& row, const Style& style);

// A story with so many lines of what the guest wrote in one go at most: the last, for there is the cause.
std::vector<trial::StoryLine> with_short_output(const std::vector<trial::StoryLine>& story, std::size_t most);

// The name of a lane in a diagram.
std::string_view party_name(trial::Party party, const trial::SourceKind& source);

// The same as a sequence diagram, for markdown.
std::string trial_diagram(const trial::TrialRow& row, const trial::SourceKind& source);

}  // namespace ackboard
