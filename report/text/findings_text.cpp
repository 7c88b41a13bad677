#include "report/text/findings_text.hpp"

#include <algorithm>

#include "io/text/unit_text.hpp"
#include "report/text/result_text.hpp"
#include "verdict/search/search_limits.hpp"

namespace ackboard {

std::string files_summary(const Findings& report, std::size_t given) {
  const std::string files = counted(given, "file");
  if (report.files.size() < given)
    return "stopped after " + std::to_string(report.files.size()) + " of " + files + ".";
  std::vector<std::string> wrong;
  std::size_t skipped = 0;
  for (const FileFindings& file : report.files) {
    if (file.status != ExitStatus::all_met) wrong.push_back(printable(file.name));
    if (file.is_skipped) ++skipped;
  }
  if (skipped == given) return std::string(kNothingSearched) + ".";
  const std::size_t right = given - wrong.size() - skipped;
  std::string text = std::to_string(right) + " of " + files + (right == 1 ? " passes" : " pass");
  if (skipped > 0)
    text += ", and " + std::to_string(skipped) + (skipped == 1 ? " was" : " were") + " skipped";
  return text + (wrong.empty() ? "." : ". Not passing: " + listed(wrong) + ".");
}

std::string passed_search_lines(const FileFindings& file, const Style& style) {
  const ScenarioSearch& search = *file.search;
  const std::size_t passed = file.subjects.size();
  const std::size_t skipped = search.left_out.size() + search.without_goals.size();
  std::string line = file.name + ": " + counted(passed, "variant") + (passed == 1 ? " passes" : " pass");
  if (skipped > 0)
    line += ", " + std::to_string(skipped) + (skipped == 1 ? " was" : " were") + " not searched";
  std::string text =
      verdict_paragraph(file.status, line + ".", {.colour = style.colour, .columns = SIZE_MAX});
  for (const Subject& variant : file.subjects) {
    text += paragraph("  ", printable(variant.tried), style.columns);
    if (variant.margins.empty()) continue;
    for (const std::string& margin :
         duration_guarantees(*variant.search->variant, search.options, variant.margins))
      text += paragraph("    - ", printable(margin), style.columns);
  }
  return text;
}

std::string baseline_text(const Findings& report, const Style& style) {
  const BaselineComparison& compared = report.baseline;
  constexpr std::size_t kMostMoved = 20;
  const std::string name = printable(compared.file);
  const std::size_t worse = compared.regressions.size(), moved = compared.moved.size();
  std::string text = "\n" + inked(style, worse == 0 ? Ink::green : Ink::red,
                                  paragraph("",
                                            "Compared with " + name + ": " + regressions_text(report) + ", " +
                                                counted(moved, "value") + " changed.",
                                            style.columns));
  for (const std::string& each : compared.regressions)
    text += paragraph("  regression: ", printable(each) + ".", style.columns);
  for (std::size_t at = 0; at < std::min(moved, kMostMoved); ++at)
    text += paragraph("  changed: ", printable(compared.moved[at]) + ".", style.columns);
  if (moved > kMostMoved)
    text += "  and " + std::to_string(moved - kMostMoved) + " more; --format json lists them.\n";
  const std::size_t left = compared.not_run.size();
  if (left > 0)
    text += paragraph("  ",
                      counted(left, "file") + " in the baseline " + (left == 1 ? "was" : "were") +
                          " not run: " + printable(listed(compared.not_run)) + ".",
                      style.columns);
  return text;
}

}  // namespace ackboard
