// Files of the checkout, which the tests read.
#pragma once

#include <fstream>
#include <sstream>
#include <string>

namespace ackboard::testing {

inline std::string source_path(const std::string& path) { return ACKBOARD_SOURCE_DIR "/" + path; }

// Returns an empty text if the file cannot be read.
inline std::string file_text(const std::string& path) {
  const std::ifstream stream(path, std::ios::binary);
  std::ostringstream text;
  text << stream.rdbuf();
  return text.str();
}

}  // namespace ackboard::testing
