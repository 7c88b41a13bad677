// Tells a project's own files from its dependencies, its build products and its data.
#pragma once

#include <set>

#include "try/process/processes.hpp"
#include "try/process/view/file_tree.hpp"

namespace ackboard::trial {

inline constexpr std::uintmax_t kLargeBytes = 64U << 20U, kLargeEntries = 2'000;

bool holds_dependencies(const fs::path& folder);
// Whether it has over kLargeEntries entries or kLargeBytes, at any depth.
bool is_large_folder(const fs::path& folder);
// The outermost files and folders that Git ignores. There are none outside a Git work tree.
std::set<std::string> ignored_by_git(const std::string& root, const ProcessGuard& guard);

}  // namespace ackboard::trial
