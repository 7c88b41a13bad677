// Detects reports that would overwrite each other or an input.
#pragma once

#include <expected>
#include <iosfwd>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/report_files.hpp"
#include "verdict/exit_status.hpp"

namespace ackboard {

// Whether both paths lead to the same file, which need not exist yet.
bool name_one_regular_file(const std::string& one, const std::string& other);

// Fails if two targets, or a target and one of `inputs`, are the same file by any spelling or link. Standard
// output and devices can take several reports.
std::expected<void, std::string> check_report_files(const std::vector<ReportTarget>& targets,
                                                    const std::vector<std::string>& inputs);

// Fails if --baseline and --fail-on do not fit together or with the reports. Only a JSON report
// may replace the baseline, which has been read by then: that is how a baseline is updated.
std::expected<void, std::string> check_baseline_options(const std::optional<std::string>& baseline,
                                                        bool fails_on_regression,
                                                        std::vector<ReportTarget> targets);

// Leaves out a report that would replace the baseline after a failure, because a retry of the same CI job
// would then pass. `how_to_accept` ends the message on `errors`.
std::vector<ReportTarget> reports_sparing_baseline(std::vector<ReportTarget> targets,
                                                   const std::optional<std::string>& baseline,
                                                   ExitStatus status, std::string_view how_to_accept,
                                                   std::ostream& errors);

// The status for an output file that check_writable() refuses: bad_input if the name belongs to something
// that must not be replaced, and internal_fault if the system does not allow the write.
ExitStatus status_of_unwritable(const std::string& file);
// The worst such status among the reports. It is all_met if they can all be written.
ExitStatus status_of_unwritable(const std::vector<ReportTarget>& targets);

}  // namespace ackboard
