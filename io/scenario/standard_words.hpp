// Rewrites the enumerated words of a scenario in their standard spelling ("AMQP" becomes "amqp"), so that the
// code that reads or edits the document afterwards can compare them exactly.
#pragma once

#include <string_view>

#include "io/document/document.hpp"

namespace ackboard {

// Covers kinds, choices, handler presets, steps and "expect", in the scenario and in its variants. A word
// that matches nothing is left for the reader to report. Positions do not change.
void standardize_words(Node& scenario);

// parse_document() followed by standardize_words(). Use it for every text that may be a scenario.
ParsedDocument parse_scenario_document(std::string_view text);

}  // namespace ackboard
