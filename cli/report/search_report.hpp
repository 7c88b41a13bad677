// Turns the search of a file into the form that all reports are written from.
#pragma once

#include "cli/commands.hpp"
#include "cli/input.hpp"
#include "cli/report/report.hpp"
#include "cli/search_file.hpp"

namespace ackboard {

// `json` is search_json() of that search.
ReportedFile reported_search(const ScenarioFile& file, const FileSearch& searched, const Json& json,
                             const SearchArguments& arguments);

}  // namespace ackboard
