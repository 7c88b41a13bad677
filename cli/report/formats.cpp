#include "cli/report/formats.hpp"

#include <algorithm>
#include <ostream>
#include <sstream>

#include "cli/report/log_guard.hpp"

namespace ackboard {

const std::vector<ReportFormat>& report_formats() {
  static const std::vector<ReportFormat> formats = {
      {"json", "all results, as docs/report.schema.json describes them", json_report},
      {"junit", "test results for Jenkins, GitLab and others", junit_report},
      {"markdown", "a pull-request comment or job summary", markdown_report},
      {"github", "annotations at the lines of violated goals", github_report, FileKind::report, true},
      {"csv", "a row for each measure of each variant", csv_report},
      {"html", "a page that illustrates the first failure", html_report, FileKind::page},
  };
  return formats;
}

std::vector<std::string> write_reports(const Report& report, const std::vector<ReportTarget>& targets,
                                       std::ostream& out) {
  return write_reports(
      targets, [&report](const ReportFormat& format) { return format.text(report); }, out);
}

std::vector<std::string> write_reports(const std::vector<ReportTarget>& targets,
                                       const std::function<std::string(const ReportFormat&)>& text_in,
                                       std::ostream& out) {
  std::vector<std::string> faults;
  for (const ReportTarget& target : targets) {
    const std::string text = text_in(*target.format);
    if (target.file == "-") {
      if (target.format->text == github_report) {
        LogGuard::write_commands(out, text);
      } else {
        out << text;
      }
      continue;
    }
    std::string fault = write_whole_file(target.file, text, target.format->kind);
    if (!fault.empty()) faults.push_back(std::move(fault));
  }
  return faults;
}

bool fill_standard_output(const std::vector<ReportTarget>& targets) {
  return std::any_of(targets.begin(), targets.end(), [](const ReportTarget& target) {
    return target.file == "-" && !target.format->joins_text;
  });
}

std::vector<std::string> why_reports_are_unwritable(const std::vector<ReportTarget>& targets) {
  std::vector<std::string> faults;
  for (const ReportTarget& target : targets) {
    std::string fault = target.file == "-" ? "" : why_unwritable(target.file, target.format->kind);
    if (!fault.empty()) faults.push_back(std::move(fault));
  }
  return faults;
}

std::string json_report(const Report& report) {
  std::ostringstream text;
  write_json(text, report_json(report));
  return text.str();
}

Json report_json(const Report& report) {
  Json json = {{"schema_version", kSchemaVersion},
               {"engine", kEngine},
               {"command", report.command},
               {"status", static_cast<int>(report.status)}};
  Json& files = json["files"] = Json::array();
  for (const ReportedFile& file : report.files) files.push_back(file.json);
  // Schema version 1 had the keys of a single file at the top level, and scripts still read them there.
  if (report.files.size() == 1 && !report.is_search()) {
    for (const auto& [key, value] : report.files.front().json.items()) {
      if (key != "status") json[key] = value;
    }
    if (json.contains("variants")) {
      for (Json& variant : json["variants"]) variant.erase("film");
    }
  }
  if (!report.baseline.is_null()) json["baseline"] = report.baseline;
  return json;
}

}  // namespace ackboard
