// A trial may run in a copy of the project, whose paths are those of the project behind a prefix. The user
// sees only the real paths.
#pragma once

#include <string>

namespace ackboard::trial {

void note_copy_prefix(std::string prefix);
// Removes the prefix of each copy that this process has made. A report is written after its copies have gone.
std::string with_real_paths(std::string text);

}  // namespace ackboard::trial
