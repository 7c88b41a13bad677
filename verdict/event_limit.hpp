// A worker that retries without a delay can use up the simulator's events during a long outage. That shows
// no defect of the design.
#pragma once

#include <optional>
#include <string>

#include "io/scenario/scenario.hpp"
#include "sim/report.hpp"

namespace ackboard {

// Says which setting would keep the retries within the event limit, as the end of a sentence.
std::string advice_on_retries(const Board& board);

// Applies if the event limit ended the run while a finite fault lasted, and only that cut made it miss goals.
// Marks those goals as met, and returns why the run is inconclusive.
std::optional<std::string> excuse_event_limit(const Variant& variant, RunReport& report);

}  // namespace ackboard
