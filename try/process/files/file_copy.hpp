// Copies and compares files. No function follows a symbolic link at the end of a path.
#pragma once

#include <sys/stat.h>

#include <chrono>
#include <optional>
#include <string>

namespace ackboard::trial {

std::optional<struct stat> entry_status(const std::string& path);
// False if the file system keeps no such time.
bool is_created_after(const std::string& path, std::chrono::system_clock::time_point time);

// Copies a file or link with its permissions and time, and with its owner if that is allowed. The copy
// appears whole or not at all. Throws std::filesystem::filesystem_error.
void copy_entry(const std::string& from, const std::string& to);

enum class FileDifference : std::uint8_t { none, appended, other };
// Two missing files do not differ.
FileDifference file_difference(const std::string& before, const std::string& now);

bool has_sqlite_header(const std::string& path);
// Whether any process has the file open, also if it has been deleted since.
bool is_open_anywhere(const std::string& path);
// False if the system does not tell.
bool is_open_for_writing(const std::string& path);

}  // namespace ackboard::trial
