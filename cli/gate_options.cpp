#include "cli/gate_options.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "io/document/spot.hpp"
#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"

namespace ackboard {
namespace {

// "junit=report.xml".
ReportTarget read_report_target(const std::string& text, const std::vector<std::string_view>& names) {
  const std::size_t equals = text.find('=');
  const std::string name = text.substr(0, equals);
  const auto format = std::find_if(report_formats().begin(), report_formats().end(),
                                   [&name](const ReportFormat& each) { return each.name == name; });
  if (std::find(names.begin(), names.end(), name) != names.end()) {
    if (equals == std::string::npos || equals + 1 == text.size())
      throw CLI::ValidationError("--report", "\"" + text + "\" names no file; expected " + name + "=FILE");
    return {&*format, text.substr(equals + 1)};
  }
  const std::string nearest = nearest_name(name, names);
  throw CLI::ValidationError("--report", "unknown format " + in_quotes(name) + "; expected " +
                                             choice_text(names) +
                                             (nearest.empty() ? "" : " (did you mean \"" + nearest + "\"?)"));
}

}  // namespace

void add_report_option(CLI::App& app, std::vector<ReportTarget>& targets,
                       const std::vector<std::string_view>& formats) {
  std::string names;
  for (const std::string_view format : formats) names += (names.empty() ? "" : "|") + std::string(format);
  app.add_option_function<std::vector<std::string>>(
         "--report",
         [&targets, formats](const std::vector<std::string>& texts) {
           for (const std::string& text : texts) targets.push_back(read_report_target(text, formats));
         },
         "Also write a report, pass or fail; - is standard output (repeatable)")
      ->allow_extra_args(false)
      ->type_name(names + "=FILE");
}

void add_gate_options(CLI::App& app, GateArguments& arguments) {
  std::vector<std::string_view> formats;
  for (const ReportFormat& format : report_formats()) formats.push_back(format.name);
  add_report_option(app, arguments.reports, formats);
  add_optional_text(app, "--baseline", arguments.baseline,
                    "Compare with an earlier report from --report json=FILE")
      ->type_name("FILE");
  app.add_option_function<std::string>(
         "--fail-on",
         [&arguments](const std::string& text) {
           if (text != "regression") throw CLI::ValidationError("--fail-on", "expected regression");
           arguments.fails_on_regression = true;
         },
         "Fail only if a result is worse than in the baseline")
      ->type_name("regression");
  app.add_flag("--quiet", arguments.quiet, "Print nothing for a file that passes");
}

}  // namespace ackboard
