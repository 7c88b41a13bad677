// `ackboard try --all scenarios/`: each board beside a small worker of our own that does its steps on a real
// broker.
#pragma once

#include <string>
#include <vector>

#include "cli/console.hpp"
#include "try/trial.hpp"
#include "verdict/exit_status.hpp"

namespace ackboard {

// `paths`: scenarios, or folders of them. The options say which broker and database are used, and how many
// jobs. `record`: a JSON file for what was found; empty: none.
ExitStatus try_boards(const std::vector<std::string>& paths, const trial::TrialOptions& options,
                      const std::string& record, Console& console);

}  // namespace ackboard
