// Validates the member "try" for `ackboard check`.
#pragma once

#include <string_view>
#include <vector>

#include "cli/console.hpp"
#include "io/document/document.hpp"

namespace ackboard {

// `text` is a settings file or a scenario. For the former, a build without `try` returns one problem, which
// says that it cannot tell.
std::vector<Problem> problems_of_settings(std::string_view text, Console& console);

}  // namespace ackboard
