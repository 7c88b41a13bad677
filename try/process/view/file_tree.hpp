// Operations on paths and entries that the views share.
#pragma once

#include <sys/stat.h>

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace ackboard::trial {

namespace fs = std::filesystem;

// Whether an absolute path is that folder, or lies below it.
bool is_within(std::string_view path, std::string_view folder);
bool is_within_any(std::string_view path, const std::vector<std::string>& folders);

// Does not follow a symbolic link.
std::optional<struct stat> entry_status(const std::string& path);
// The names in a folder, in order. There are none if it cannot be read.
std::vector<std::string> names_in(const std::string& folder);

// Gives `copy` the times of `original`, its owner if Ackboard is root, and its permissions. If the owner
// differs, the new one gets the access that Ackboard has to the original.
void copy_attributes(const std::string& original, const std::string& copy);
// Copies a file, a symbolic link, or a folder with all that it holds. Throws if it cannot.
void copy_tree(const std::string& original, const std::string& copy);
// Removes as much as it can, also from folders that are closed to their owner. It follows no symbolic link.
void remove_tree(const std::string& path);

// Whether this is a folder with the sticky bit, in which all users keep their temporary files.
bool is_sticky_folder(const std::string& path);

}  // namespace ackboard::trial
