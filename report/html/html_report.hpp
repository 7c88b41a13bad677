// Findings as a page.
#pragma once

#include <string>

#include "report/html/page.hpp"
#include "verdict/findings/findings.hpp"

namespace ackboard {

// The results and failures of all files, above the page of `ackboard page --single` for the first that fails.
std::string html_report(const Findings& report, const PageOptions& options);

}  // namespace ackboard
