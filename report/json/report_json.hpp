// Findings as JSON. docs/report.schema.json describes it.
#pragma once

#include <map>

#include "io/json/json.hpp"
#include "verdict/findings/findings.hpp"

namespace ackboard {

// What a page shows of each variant, job by job. A variant with too many jobs has no film.
using Films = std::map<const Variant*, Json>;
Films films_of(const FileRun& run);

Json report_json(const Findings& report, const Films& films = {});

// The report of `run`. A program that calls only this one links no code for searches.
Json run_report_json(const Findings& report, const Films& films);

// What `search --format json` prints for a single file: the search or the errors in its input, and the
// baseline. A search that was lost for lack of memory gives the report instead.
Json single_search_json(const Findings& report);

}  // namespace ackboard
