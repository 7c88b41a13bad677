// --report FORMAT=FILE of `ackboard try`: what a trial found, written down for other programs.
#pragma once

#include <string>
#include <vector>

#include "try/model/trial_board.hpp"
#include "try/trial.hpp"
#include "verdict/exit_status.hpp"
#include "verdict/findings/findings.hpp"

namespace ackboard {

// Which values of --env a command shows. It takes the others from variables.
enum class ShownVariables : std::uint8_t { none, harmless };

// The command that repeats the trial, before and after a further option. It takes secrets from variables.
std::pair<std::string, std::string> replay_command(const trial::TrialOptions& stated,
                                                   ShownVariables shown = ShownVariables::none);

struct TrialReport {
  const trial::TrialAnswer& answer;
  const TrialBoard& board;
  const trial::TrialOptions& options;
  ExitStatus status;
  std::string
      file;  // that a fault is shown at: the scenario, or the program of the guest; "-": there is none
  std::pair<std::string, std::string> replay = replay_command(options);
};

ExitStatus status_of(const trial::TrialAnswer& answer);

// The consumer is the only subject, and each run is a check.
Findings findings_of(const TrialReport& report);

// Paths in annotations are relative to `workspace`, the root of the repository, if that is known.
std::string github_of_trial(const TrialReport& report, const std::string& workspace);
std::string json_of_trial(const TrialReport& report);
std::string markdown_of_trial(const TrialReport& report);
std::string csv_of_trial(const TrialReport& report);

}  // namespace ackboard
