// The top of the HTML report: a folder's table, and the failures to which its rows link.
#pragma once

#include <string>
#include <string_view>

#include "verdict/findings/findings.hpp"

namespace ackboard {

// It belongs into an element of the class "results".
std::string overview_html(const Findings& report);

// The CSS that it needs after page_style().
std::string_view overview_style();

}  // namespace ackboard
