// Decides which entries of a project a copy holds, and which it only links. This changes no file.
#pragma once

#include "try/process/view/project.hpp"
#include "try/process/view/project_parts.hpp"

namespace ackboard::trial {

struct CopyStep {
  enum class Kind : std::uint8_t {
    folder,  // the steps for its entries follow
    file,
    symlink,  // a symbolic link of the project
    link,     // the copy gets a symbolic link to the real entry
  };
  Kind kind;
  std::string path;  // the real one
};

// Throws ViewError as soon as the files exceed the limits of a copy.
std::vector<CopyStep> plan_copy(const Project& project, const std::set<std::string>& ignored);

}  // namespace ackboard::trial
