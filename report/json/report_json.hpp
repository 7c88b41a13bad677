// Findings as JSON. docs/report.schema.json describes it.
#pragma once

#include "io/json/json.hpp"
#include "verdict/findings/findings.hpp"

namespace ackboard {

// `with_films` adds what a page shows of each variant that was run, job by job.
Json report_json(const Findings& report, bool with_films = false);

// The report of `run`. A program that calls only this one links no code for searches.
Json run_report_json(const Findings& report, bool with_films);

// What `search --format json` prints for a single file: the search or its errors, and the baseline.
Json single_search_json(const Findings& report);

}  // namespace ackboard
