// GitHub shows at most ten annotations of a kind for each step, and the first ones win.
#include <algorithm>
#include <string>
#include <string_view>

#include "io/text/quoted_text.hpp"
#include "report/ci/ci_reports.hpp"

namespace ackboard {
namespace {

constexpr std::size_t kMostAnnotations = 10;

// As the commands of a workflow want it: a line break or a percent sign would end or change the command.
std::string escaped_for_workflow(std::string_view text, bool is_property) {
  std::string escaped;
  for (const char letter : is_property ? printable(text) : std::string(text)) {
    switch (letter) {
      case '%':
        escaped += "%25";
        break;
      case '\n':
        escaped += "%0A";
        break;
      case ':':
        escaped += is_property ? "%3A" : ":";
        break;
      case ',':
        escaped += is_property ? "%2C" : ",";
        break;
      default:
        escaped += letter;
    }
  }
  return escaped;
}

std::string annotation_text(const FailedCheck& failed) {
  std::string text = "::error ";
  if (failed.file->file != "-") {
    text += "file=" + escaped_for_workflow(failed.file->file, true) +
            ",line=" + std::to_string(std::max<std::uint32_t>(failed.check.place.line, 1)) + ",";
  }
  const std::string title = failed.variant == nullptr ? failed.file->name : failed.variant->title;
  text += "title=" + escaped_for_workflow("ackboard: " + title, true) + "::";
  return text + escaped_for_workflow(details_of(failed.check), false) + "\n";
}

// One notice for each variant that passes a search, with its margins and its coverage.
std::string margin_notices(const Findings& report) {
  std::string text;
  std::size_t count = 0;
  for (const FileFindings& file : report.files) {
    for (const Subject& variant : file.subjects) {
      std::string margins;
      for (const std::string& margin : margin_sentences(variant.margins))
        margins += (margins.empty() ? "" : "\n") + printable(margin);
      for (const std::string& note : variant.coverage)
        margins += (margins.empty() ? "" : "\n") + printable(note);
      if (margins.empty() || ++count > kMostAnnotations) continue;
      text +=
          "::notice " +
          (file.file == "-" ? "" : "file=" + escaped_for_workflow(file.file, true) + ",line=1,") + "title=" +
          escaped_for_workflow(
              (variant.margins.empty() ? "ackboard: coverage of " : "ackboard: margins of ") + variant.title,
              true) +
          "::" + escaped_for_workflow(margins, false) + "\n";
    }
  }
  return text;
}

}  // namespace

std::string github_report(const Findings& report) {
  std::vector<FailedCheck> failed = failed_checks(report);
  // Goals that were missed come before what could not be judged.
  std::stable_sort(failed.begin(), failed.end(), [](const FailedCheck& left, const FailedCheck& right) {
    return !left.check.is_unjudged() && right.check.is_unjudged();
  });
  std::vector<std::string> annotations;
  if (report.status != ExitStatus::all_met) {
    for (const std::string& lost : report.baseline.lost_checks) {
      annotations.push_back(
          "::error title=ackboard%3A regression::" + escaped_for_workflow(printable(lost), false) + ".\n");
    }
  }
  for (const FailedCheck& each : failed) annotations.push_back(annotation_text(each));
  const bool all_fit = annotations.size() <= kMostAnnotations;
  const std::size_t shown = all_fit ? annotations.size() : kMostAnnotations - 1;
  std::string text;
  for (std::size_t at = 0; at < shown; ++at) text += annotations[at];
  if (!all_fit)
    text += "::error title=ackboard::" + std::to_string(annotations.size() - shown) +
            " more failures are not shown.\n";
  if (report.command == kTryCommand) {
    for (const Check& check : report.files.at(0).subjects.at(0).checks) {
      if (!check.limits.empty())
        text +=
            "::notice title=ackboard%3A limits of this trial::" + escaped_for_workflow(check.limits, false) +
            "\n";
    }
  }
  return text + margin_notices(report);
}

}  // namespace ackboard
