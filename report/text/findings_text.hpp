// The findings of several files, and their comparison with a baseline, for the terminal.
#pragma once

#include <string>

#include "io/text/layout.hpp"
#include "verdict/findings/findings.hpp"

namespace ackboard {

// The sentence after the verdict of `given` files, of which an interrupt may have left some without findings.
std::string files_summary(const Findings& report, std::size_t given);

// Precondition: the findings were compared with a baseline.
std::string baseline_text(const Findings& report, const Style& style);

}  // namespace ackboard
