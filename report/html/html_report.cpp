#include "report/html/html_report.hpp"

#include <algorithm>
#include <string>
#include <string_view>

#include "report/ci/failure_diagrams.hpp"
#include "report/ci/summary.hpp"
#include "report/html/figure_html.hpp"
#include "report/html/html.hpp"
#include "report/text/problems_text.hpp"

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

// The verdict of the whole run. The page below it illustrates one file, and may show an expected failure.
std::string verdict_html(const Findings& report, const FileFindings& shown) {
  const auto item = [](const std::string& text) { return "<li>" + html_text(text) + "</li>\n"; };
  std::string html = "<section style=\"margin:2rem 0 0;padding:1rem 1.5rem;border:1px solid\">\n<h2>" +
                     html_text(report_headline(report)) + "</h2>\n<ul>\n";
  for (const std::string& lost : report.baseline.lost_checks) html += item("Regression in " + lost + ".");
  for (const Failure& failure : failures_in(shown)) {
    html += item(failure.subject + ": " + failure.what);
    for (const std::string& note : failure.notes) html += item(note);
  }
  if (report.is_search()) html += searched_variants_html(report);
  if (report.baseline.has_shrunk_margin) {
    for (const std::string& change : report.baseline.moved) html += item("Changed in " + change + ".");
  }
  for (const std::string& limit : report_limits(report)) html += item(limit);
  if (!shown.run) return html + "</ul>\n</section>\n";
  return html + "</ul>\n<p>The rest of this page shows " +
         (report.is_search() ? "the first counterexample of " : "") + html_text(shown.name) +
         ".</p>\n</section>\n";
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

std::string plain_page(const std::string& title, const std::string& body) {
  return "<!doctype html>\n<meta charset=\"utf-8\">\n<meta name=\"generator\" content=\"" +
         html_text(kEngine) + "\">\n<title>" + title + "</title>\n" + body;
}

// Of a file that could not be run there is nothing to draw, but much to say.
std::string page_of_problems(const FileFindings& file) {
  const std::string title = html_text(file.name) + " could not be run";
  return plain_page(title, "<h1>" + title + "</h1>\n<pre>" +
                               html_text(problems_text(file.name, file.problems, "", {})) + "</pre>\n");
}

}  // namespace

std::string html_report(const Findings& report, const PageOptions& options) {
  if (report.files.empty()) return {};
  const auto wrong = std::find_if(report.files.begin(), report.files.end(), [](const FileFindings& file) {
    return file.status != ExitStatus::all_met;
  });
  const FileFindings& shown = wrong != report.files.end() ? *wrong : report.files.front();
  if (!shown.problems.empty()) return page_of_problems(shown);
  // A search without a counterexample has nothing to draw.
  if (!shown.run) return plain_page(html_text(report_headline(report)), verdict_html(report, shown));
  const RunScenario page{*shown.run->file.scenario, shown.run->result, shown.run->file.text};
  constexpr std::string_view kMain = "<main>";
  PageOptions with_diagrams = options;
  with_diagrams.diagrams = report_diagrams_html(report);
  std::string html = page_html(page, page, with_diagrams);
  return html.insert(html.find(kMain) + kMain.size(), verdict_html(report, shown));
}

}  // namespace ackboard
