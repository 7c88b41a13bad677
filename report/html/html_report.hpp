// Findings as a page.
#pragma once

#include <string>

#include "report/html/page.hpp"
#include "verdict/findings/findings.hpp"

namespace ackboard {

// The page of `ackboard page --single` for the first file that does not pass, below the verdict of all files.
std::string html_report(const Findings& report, const PageOptions& options);

}  // namespace ackboard
