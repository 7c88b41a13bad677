// The options of a CI check.
#pragma once

#include "cli/command.hpp"
#include "cli/gate.hpp"

namespace ackboard {

// Adds --report, --baseline, --fail-on and --quiet. `arguments` must outlive the parsing.
void add_gate_options(CLI::App& app, GateArguments& arguments);

// --report alone, with these of report_formats().
void add_report_option(CLI::App& app, std::vector<ReportTarget>& targets,
                       const std::vector<std::string_view>& formats);

}  // namespace ackboard
