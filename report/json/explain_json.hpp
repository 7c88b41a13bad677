// Explanations for programs.
#pragma once

#include <string>
#include <vector>

#include "io/json/json.hpp"
#include "verdict/run/explanation.hpp"

namespace ackboard {

// All stories of one variant, with their trace events.
Json explanation_json(const Explanation& explanation);

// The whole document. `variants` come from explanation_json(), and `status` from explain_scenario().
Json explained_json(const std::string& file, const Scenario& scenario, const ExplainSettings& settings,
                    const std::vector<Json>& variants, ExitStatus status);

}  // namespace ackboard
