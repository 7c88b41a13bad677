// The scripts of the sources, which are compiled into the program.
#pragma once

#include <algorithm>

#include "io/files/embedded.hpp"

namespace ackboard {

std::span<const EmbeddedFile> source_files();

inline std::string source_file(std::string_view name_without_extension) {
  const std::span<const EmbeddedFile> files = source_files();
  return std::string(std::ranges::find(files, name_without_extension, &EmbeddedFile::name)->text);
}

}  // namespace ackboard
