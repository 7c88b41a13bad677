// The code of a project as it is when a trial starts. The developer may edit it meanwhile, and a verdict must
// not mix two versions.
#pragma once

#include <functional>

#include "try/process/view/project.hpp"
#include "try/process/view/project_parts.hpp"

namespace ackboard::trial {

struct SourceFile {
  std::string path;
  std::uintmax_t size = 0;
  fs::file_time_type written_at;

  // Whether the file at that path has another time than this one had, or is missing.
  [[nodiscard]] bool differs_from(const std::string& other) const;
};

// The programs, scripts and settings, those in and near the working folder first. Dependencies and large
// ignored folders are left out, apart from a file that `command` names.
std::vector<SourceFile> source_files_of(const Project& project, const std::set<std::string>& ignored,
                                        const std::vector<std::string>& command);

std::string error_for_edit(const SourceFile& file);

}  // namespace ackboard::trial
