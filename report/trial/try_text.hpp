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

// A usual brief result fits one screen. A verbose one adds each cause, the table and the standing limits.
enum class TrialDetail : std::uint8_t { brief, verbose };

std::string trial_text(const trial::TrialAnswer& answer, const Style& style, TrialDetail detail);

// The cause and the result of one run, in two sentences.
std::string run_explanation(const trial::TrialAnswer& answer, const trial::TrialRow& row);

// The list "Not tested", including the faults that an early end skipped.
std::vector<std::string> untested(const trial::TrialAnswer& answer);

// What a process printed, with each line indented and without control characters.
std::string quoted_output(std::string_view output);

// Of --fault: the run that was asked for.
const trial::TrialRow& told_row(const trial::TrialAnswer& answer);

// A story with so many lines of what the guest wrote in one go at most: the last, for there is the cause.
std::vector<trial::StoryLine> with_short_output(const std::vector<trial::StoryLine>& story, std::size_t most);

// The name of a lane in a diagram.
std::string_view party_name(trial::Party party, const trial::SourceKind& source);

// The same as a sequence diagram, for markdown.
std::string trial_diagram(const trial::TrialRow& row, const trial::SourceKind& source);

}  // namespace ackboard
