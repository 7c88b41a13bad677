#pragma once

#include <filesystem>
#include <string>

#include "tests/support/temporary_folder.hpp"

namespace ackboard::trial {

// Names a file that a trial can write and its test can read. Only a known cache allows both.
inline std::string shared_file(const TemporaryFolder& folder, const std::string& name) {
  std::filesystem::create_directory(folder.file(".npm"));
  return folder.file(".npm/" + name);
}

}  // namespace ackboard::trial
