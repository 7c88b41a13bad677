// The parts of a trial's report that --baseline writes and reads, and the comparison in words.
#pragma once

#include <expected>

#include "io/json/json.hpp"
#include "try/trial.hpp"

namespace ackboard {

// The members "for_baseline" and "baseline" of the JSON report.
Json trial_summary_json(const trial::TrialSummary& summary);
Json comparison_json(const trial::BaselineComparison& comparison);

// A baseline that lacked some faults would make old bugs look new.
bool can_be_baseline(const trial::TrialAnswer& answer);
// The report `baseline`: only what --baseline reads, with one failure on each line and the worst one first.
std::string baseline_of_trial(const trial::TrialSummary& summary);

// Reads the file of --baseline. `source` is the option that selects this trial's source.
std::expected<trial::KnownFailures, std::string> read_known_failures(const std::string& file,
                                                                     std::string_view source);

// "New: mail[subject=Receipt] missing (crash; cut of mail)", and the like for the known ones. Each line names
// at most so many damages.
std::vector<std::string> baseline_lines(const trial::TrialAnswer& answer, std::size_t most = SIZE_MAX);

}  // namespace ackboard
