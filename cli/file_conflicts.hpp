// Detects reports that would overwrite each other or an input.
#pragma once

#include <string>
#include <vector>

#include "cli/report_files.hpp"

namespace ackboard {

// An error message if two targets, or a target and one of `inputs`, are the same file by any spelling or
// link. Empty if there is no conflict. Standard output and devices can take several reports.
std::string report_file_conflict(const std::vector<ReportTarget>& targets,
                                 const std::vector<std::string>& inputs);

}  // namespace ackboard
