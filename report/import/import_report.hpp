// The results of `ackboard import`, as text and as JSON.
#pragma once

#include <string>
#include <vector>

#include "io/import/drift.hpp"
#include "io/import/imported_queue.hpp"
#include "io/json/json.hpp"
#include "io/text/layout.hpp"
#include "verdict/exit_status.hpp"

namespace ackboard::infra {

// `written` has the scenario file of each queue.
std::string import_text(const Import& imported, const std::vector<std::string>& written, const Style& style);
Json import_json(const Import& imported, const std::vector<std::string>& written, ExitStatus status);

ExitStatus status_of(const Drift& drift);
std::string drift_text(const Import& imported, const std::vector<Drift>& drifts, const Style& style);
Json drift_json(const Import& imported, const std::vector<Drift>& drifts, ExitStatus status);

}  // namespace ackboard::infra
