// Prints the result of a trial, and writes its reports and its board.
#pragma once

#include "cli/try_console.hpp"
#include "cli/try_input.hpp"
#include "report/trial/try_report.hpp"

namespace ackboard {

// Reports are masked as a whole, and those for standard output go to `plain_out`.
ExitStatus report_trial(const TryArguments& arguments, const TrialReport& report, MaskedConsole& masked,
                        std::ostream& plain_out);

// Prints the error that ended a trial early, if there is one.
void report_ending(const trial::Ending& ending, Console& console);

// The file that a report names: the scenario, or the consumer's own program.
std::string consumer_file(const trial::TrialOptions& options, const TrialBoard& board);

}  // namespace ackboard
