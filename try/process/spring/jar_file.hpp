// Reads single files from a jar, which is a ZIP archive.
#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <string>

namespace ackboard::trial {

// Returns the contents by path. It leaves out files that are damaged or larger than 1 MiB.
std::map<std::string, std::string> files_in_jar(const std::filesystem::path& jar,
                                                const std::function<bool(const std::string&)>& is_wanted);

}  // namespace ackboard::trial
