#include "report/html/html_report.hpp"

#include <algorithm>
#include <string>
#include <string_view>

#include "report/ci/failure_diagrams.hpp"
#include "report/ci/summary.hpp"
#include "report/html/figure_html.hpp"
#include "report/html/html.hpp"
#include "report/html/overview_html.hpp"

namespace ackboard {
namespace {

std::string searched_variants_html(const Findings& report) {
  std::string html;
  for (const FileFindings& file : report.files) {
    for (const Subject& variant : file.subjects) {
      std::string margins;
      for (const std::string& margin : margin_sentences(variant.margins))
        margins += "<li>" + html_text(margin) + "</li>\n";
      html += "<li>" + html_text(file.name + ": " + variant.tried) +
              (margins.empty() ? "" : "\n<ul>\n" + margins + "</ul>") + "</li>\n";
    }
  }
  return html;
}

// The results of all files. The page below them illustrates `shown`, which may be null.
std::string verdict_html(const Findings& report, const FileFindings* shown) {
  const auto item = [](const std::string& text) { return "<li>" + html_text(text) + "</li>\n"; };
  const auto list = [](const std::string& title, const std::string& items) {
    return items.empty() ? "" : "<h3>" + title + "</h3>\n<ul>\n" + items + "</ul>\n";
  };
  std::string changes, limits;
  for (const std::string& lost : report.baseline.lost_checks) changes += item("Regression in " + lost + ".");
  if (report.baseline.has_shrunk_margin) {
    for (const std::string& change : report.baseline.moved) changes += item("Changed in " + change + ".");
  }
  for (const std::string& limit : report_limits(report)) limits += item(limit);
  std::string html = "<section class=\"results\">\n<h2>" + html_text(report_headline(report)) + "</h2>\n" +
                     overview_html(report) + list("Compared with the baseline", changes) +
                     list("What was tried", report.is_search() ? searched_variants_html(report) : "") +
                     list("Limits", limits);
  if (shown != nullptr) {
    html += std::string("<p>The rest of this page shows ") +
            (report.is_search() ? "the first counterexample of " : "") + html_text(shown->name) + ".</p>\n";
  }
  return html + "</section>\n";
}

std::string report_diagrams_html(const Findings& report) {
  std::string html;
  std::size_t drawn = 0;
  for (const FileFindings& file : report.files) {
    for (const Subject& variant : file.subjects) {
      if (variant.verdict != Verdict::misses || ++drawn > kMostDrawnVariants) continue;
      html +=
          folded_sequences_html(file.name + ": " + variant.title, diagrams_of(file, variant), html.empty());
    }
  }
  return html;
}

std::string plain_page(const std::string& title) {
  return "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n<meta name=\"generator\" "
         "content=\"" +
         html_text(kEngine) +
         "\">\n<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n<title>" +
         html_text(title) + "</title>\n<style>" + page_style() + "</style>\n<main></main>\n";
}

// The first failing file that has a complete run, or the first file if all pass. Null if there is nothing to
// draw.
const FileFindings* illustrated_file(const Findings& report) {
  const auto passes = [](const FileFindings& file) { return file.status == ExitStatus::all_met; };
  const bool all_pass = std::all_of(report.files.begin(), report.files.end(), passes);
  for (const FileFindings& file : report.files) {
    if (file.run && file.problems.empty() && (all_pass || !passes(file))) return &file;
  }
  return nullptr;
}

std::string illustrated_page(const Findings& report, const FileRun& run, PageOptions options) {
  const RunScenario page{*run.file.scenario, run.result, run.file.text};
  options.diagrams = report_diagrams_html(report);
  return page_html(page, page, options);
}

}  // namespace

std::string html_report(const Findings& report, const PageOptions& options) {
  if (report.files.empty()) return {};
  constexpr std::string_view kMain = "<main>";
  const FileFindings* shown = illustrated_file(report);
  std::string html =
      shown != nullptr ? illustrated_page(report, *shown->run, options) : plain_page(report_headline(report));
  html.insert(html.find("</style>"), overview_style());
  return html.insert(html.find(kMain) + kMain.size(), verdict_html(report, shown));
}

}  // namespace ackboard
