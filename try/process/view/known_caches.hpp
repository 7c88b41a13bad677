// The places in which compilers, package managers and runtimes keep what they can make again. They are the
// only real files that a trial may change.
#pragma once

#include <string>
#include <vector>

namespace ackboard::trial {

// Takes a canonical path, which need not exist.
bool is_known_cache(const std::string& path);
// The canonical paths of the existing caches in this home folder and in $XDG_CACHE_HOME.
std::vector<std::string> existing_caches(const std::string& home);

}  // namespace ackboard::trial
