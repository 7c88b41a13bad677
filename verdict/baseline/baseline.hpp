// --baseline OLD.json: how a run or a search differs from an earlier JSON report.
#pragma once

#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "io/json/json.hpp"
#include "verdict/findings/findings.hpp"

namespace ackboard {

struct Baseline {
  std::string file;
  Json report;
};

// Reads a JSON report of any command. Fails unless the report has the present schema version.
std::expected<Baseline, std::string> read_stored_report(const std::string& file);

// Reads a JSON report. Fails unless `command` wrote it.
std::expected<Baseline, std::string> read_baseline(const std::string& file, std::string_view command);

// Fills in `report.baseline`.
//
// A regression is a goal that was met and is missed, or that was missed and is missed by more, in sum or for
// one effect; a variant that is no longer as it should be for another reason; a variant that is gone; and a
// check that demands less (weakening.hpp). `of_all_variants`: false where only some were to be run. Also
// records each regression in the check that failed, or else in `lost_checks`.
void compare_with(const Baseline& baseline, Findings& report, bool of_all_variants);

// Adds the members to a variant in a JSON report that only a later comparison reads.
void add_baseline_json(Json& json, const Subject& variant);

// The names of the file's variants that fail, and only as they do in the baseline.
std::vector<std::string> variants_known_to_fail(const Baseline& baseline, FileFindings file);

// Lets the compared findings be as bad as their baseline, but no worse. This sets their status and
// Check::is_accepted. A baseline never excuses an error or an unfinished search.
void accept_known_failures(Findings& report);

}  // namespace ackboard
