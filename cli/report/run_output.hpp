// What `ackboard run` prints and reports for one file.
#pragma once

#include "cli/commands.hpp"
#include "cli/input.hpp"
#include "cli/report/gate.hpp"
#include "cli/run.hpp"

namespace ackboard {

// Prints the result, and adds it to the gate's report.
void add_run(Gate& gate, const RunArguments& arguments, const ScenarioFile& file,
             const ScenarioResult& result);

}  // namespace ackboard
