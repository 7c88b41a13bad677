// --report FORMAT=FILE: the results of a run or a search, written down for other programs.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/report/report.hpp"
#include "io/files/whole_file.hpp"

namespace ackboard {

struct ReportFormat {
  std::string_view name;     // as in --report
  std::string_view meaning;  // for the help
  std::string (*text)(const Report&);
  FileKind kind = FileKind::report;  // what it may replace
  bool joins_text = false;           // on standard output it stands among what people read
};

// json, junit, markdown, github, csv, html.
const std::vector<ReportFormat>& report_formats();

struct ReportTarget {
  const ReportFormat* format = nullptr;
  std::string file;  // "-": standard output
};

// Writes all of them. A report that cannot be written whole leaves the file that was there as it was. Returns
// a sentence for each that could not.
std::vector<std::string> write_reports(const Report& report, const std::vector<ReportTarget>& targets,
                                       std::ostream& out);
// The same of what is no run: `text_in` has its text in a format.
std::vector<std::string> write_reports(const std::vector<ReportTarget>& targets,
                                       const std::function<std::string(const ReportFormat&)>& text_in,
                                       std::ostream& out);

// Whoever reads one of them from standard output wants nothing else there.
bool fill_standard_output(const std::vector<ReportTarget>& targets);

// The same sentences, as far as they are known before anything runs.
std::vector<std::string> why_reports_are_unwritable(const std::vector<ReportTarget>& targets);

// ---- the formats

// User text as one CSV field: without control characters, quoted if needed, and never a spreadsheet formula.
std::string csv_field(std::string_view text);
// User text for Markdown: without control characters, and never markup, a link or a mention.
std::string plain_markdown(std::string_view text);

// docs/report.schema.json describes it.
Json report_json(const Report& report);
std::string json_report(const Report& report);
// Valid by the schema that Jenkins and GitLab use (junit-10.xsd of Jenkins' xunit plugin).
std::string junit_report(const Report& report);
// For a pull-request comment or a job summary. Always shorter than GitHub's limit of 65,536 characters.
std::string markdown_report(const Report& report);
// Commands of a GitHub workflow, which show failures at the lines of their goals.
std::string github_report(const Report& report);
// A row for each measure of each variant. A search has a row for each goal and margin instead.
std::string csv_report(const Report& report);
// The page of `ackboard page --single`: of several files that of the first which is not as it should be.
std::string html_report(const Report& report);

}  // namespace ackboard
