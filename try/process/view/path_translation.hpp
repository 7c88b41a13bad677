// Leads the paths in a text from the real project into its copy.
#pragma once

#include <string>
#include <vector>

namespace ackboard::trial {

// Puts `prefix` before each absolute path that is one of the folders, or lies below one. For the folder /app,
// that changes "a:/app/b" and "sqlite:////app/b", but neither "/apple" nor "https://example.com/app".
std::string with_prefixed_paths(const std::string& text, const std::vector<std::string>& folders,
                                const std::string& prefix);

}  // namespace ackboard::trial
