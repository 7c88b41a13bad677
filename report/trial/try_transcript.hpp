// The exchanges of a trial's first run: all of them for --probe, and the decisive ones after an error.
#pragma once

#include "io/json/json.hpp"
#include "io/text/layout.hpp"
#include "try/trial.hpp"

namespace ackboard {

// Empty if there is no line.
std::string transcript_text(const std::vector<trial::TranscriptLine>& lines, const Style& style);
Json transcript_json(const std::vector<trial::TranscriptLine>& lines);

std::string probe_text(const trial::TrialAnswer& answer, const Style& style);

}  // namespace ackboard
