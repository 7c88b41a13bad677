// The files of this folder that are compiled into the program.
#pragma once

#include <algorithm>
#include <span>

#include "io/files/embedded.hpp"

namespace ackboard {

// stripe_objects.json, redirect/stripe_to_mock.cjs and redirect/stripe_client.py.
std::span<const EmbeddedFile> provider_files();

inline std::string_view provider_file(std::string_view name_without_extension) {
  const std::span<const EmbeddedFile> files = provider_files();
  return std::ranges::find(files, name_without_extension, &EmbeddedFile::name)->text;
}

}  // namespace ackboard
