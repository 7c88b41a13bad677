// The results of `ackboard import`, as text and as JSON.
#pragma once

#include <string>
#include <vector>

#include "cli/exit_status.hpp"
#include "cli/import/drift.hpp"
#include "cli/import/imported_queue.hpp"
#include "cli/json.hpp"
#include "cli/terminal.hpp"

namespace ackboard::infra {

// `written` has the scenario file of each queue.
std::string import_text(const Import& imported, const std::vector<std::string>& written, const Style& style);
Json import_json(const Import& imported, const std::vector<std::string>& written, ExitStatus status);

ExitStatus status_of(const Drift& drift);
std::string drift_text(const Import& imported, const std::vector<Drift>& drifts, const Style& style);
Json drift_json(const Import& imported, const std::vector<Drift>& drifts, ExitStatus status);

}  // namespace ackboard::infra
