// A launcher such as `uv run` takes a copy of the project for a new checkout, and installs its dependencies
// again.
#pragma once

#include "try/process/environment.hpp"
#include "try/process/view/copy_plan.hpp"

namespace ackboard::trial {

// The variables that make launchers use what is installed for the real project.
Variables launcher_variables(const Project& project, const std::vector<CopyStep>& steps,
                             const ProcessGuard& guard, const std::function<bool()>& interrupted);

}  // namespace ackboard::trial
