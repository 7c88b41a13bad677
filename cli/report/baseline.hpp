// --baseline OLD.json: how a run differs from one of before, whose JSON report was kept.
#pragma once

#include <optional>
#include <string>

#include "cli/report/report.hpp"

namespace ackboard {

struct Baseline {
  std::string file;
  Json report;
  std::string fault;  // why it is none: a sentence; empty: it is one
};

Baseline read_baseline(const std::string& file);

// {"file", "regressions": ["..."], "moved": ["..."], "not_run": ["..."]}: sentences.
//
// A regression is a goal that was met and is missed, or that was missed and is missed by more; a variant that
// is no longer as it should be for another reason; and what is no longer judged: a goal or a variant that is
// gone. `of_all_variants`: false where only some were to be run.
// Also records each regression in `report`: in the check that failed, or else in `lost_checks`.
Json compared_with(const Baseline& baseline, Report& report, bool of_all_variants);

// For people, on the terminal.
std::string baseline_text(const Json& compared, const Style& style);

// The status of a run that may be as bad as its baseline, but no worse. What could not be judged never is.
ExitStatus status_since(const Json& compared, const Report& report);

}  // namespace ackboard
