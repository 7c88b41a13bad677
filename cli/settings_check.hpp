// Validates the member "try" for `ackboard check`.
#pragma once

#include <string_view>
#include <vector>

#include "io/document/document.hpp"

namespace ackboard {

// `text` is a settings file. A build without `try` returns one problem, which says that it cannot tell.
std::vector<Problem> problems_of_settings(std::string_view text);

}  // namespace ackboard
