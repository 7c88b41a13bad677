// Detects reports that would overwrite each other or an input.
#pragma once

#include <string>
#include <vector>

#include "cli/report_files.hpp"
#include "verdict/exit_status.hpp"

namespace ackboard {

// Whether both paths lead to the same file, which need not exist yet.
bool name_one_regular_file(const std::string& one, const std::string& other);

// An error message if two targets, or a target and one of `inputs`, are the same file by any spelling or
// link. Empty if there is no conflict. Standard output and devices can take several reports.
std::string report_file_conflict(const std::vector<ReportTarget>& targets,
                                 const std::vector<std::string>& inputs);

// The status for an output file that why_unwritable() refuses: bad_input if the name belongs to something
// that must not be replaced, and internal_fault if the system does not allow the write.
ExitStatus status_of_unwritable(const std::string& file);
// The worst such status among the reports. It is all_met if they can all be written.
ExitStatus status_of_unwritable(const std::vector<ReportTarget>& targets);

}  // namespace ackboard
