// The margins of a pass, as a table for the terminal.
#pragma once

#include <string>
#include <vector>

#include "io/text/layout.hpp"
#include "verdict/margin_words.hpp"

namespace ackboard {

// Empty if there are no margins.
std::string margins_text(const std::vector<ExplainedMargin>& margins, const Style& style);

}  // namespace ackboard
