// The difference between two texts, in the form that `patch` reads.
#pragma once

#include <string>
#include <string_view>

namespace ackboard {

// The hunks of a unified diff with one line of context, without the lines that name the files.
std::string diff_hunks(std::string_view before, std::string_view after);

}  // namespace ackboard
