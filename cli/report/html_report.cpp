#include <algorithm>
#include <string>
#include <string_view>

#include "cli/page/html.hpp"
#include "cli/page/page.hpp"
#include "cli/page/site.hpp"
#include "cli/problems.hpp"
#include "cli/report/formats.hpp"
#include "cli/report/summary.hpp"

namespace ackboard {
namespace {

std::string searched_variants_html(const Report& report) {
  std::string html;
  for (const ReportedFile& file : report.files) {
    for (const ReportedVariant& variant : file.variants) {
      std::string margins;
      for (const std::string& margin : margin_sentences(variant))
        margins += "<li>" + html_text(margin) + "</li>\n";
      html += "<li>" + html_text(file.name + ": " + tried_text(file, variant)) +
              (margins.empty() ? "" : "\n<ul>\n" + margins + "</ul>") + "</li>\n";
    }
  }
  return html;
}

// The verdict of the whole run. The page below it illustrates one file, and may show an expected failure.
std::string verdict_html(const Report& report, const ReportedFile& shown) {
  const auto item = [](const std::string& text) { return "<li>" + html_text(text) + "</li>\n"; };
  std::string html = "<section style=\"margin:2rem 0 0;padding:1rem 1.5rem;border:1px solid\">\n<h2>" +
                     html_text(report_headline(report)) + "</h2>\n<ul>\n";
  for (const std::string& lost : report.lost_checks) html += item("Regression in " + lost + ".");
  for (const Failure& failure : failures_in(shown)) {
    html += item(failure.subject + ": " + failure.what);
    for (const std::string& note : failure.notes) html += item(note);
  }
  if (report.is_search()) html += searched_variants_html(report);
  if (report.has_shrunk_margin) {
    for (const Json& change : report.baseline["moved"])
      html += item("Changed in " + change.get<std::string>() + ".");
  }
  for (const std::string& limit : report_limits(report)) html += item(limit);
  if (!shown.run) return html + "</ul>\n</section>\n";
  return html + "</ul>\n<p>The rest of this page shows " +
         (report.is_search() ? "the first counterexample of " : "") + html_text(shown.name) +
         ".</p>\n</section>\n";
}

std::string plain_page(const std::string& title, const std::string& body) {
  return "<!doctype html>\n<meta charset=\"utf-8\">\n<meta name=\"generator\" content=\"" +
         html_text(kEngine) + "\">\n<title>" + title + "</title>\n" + body;
}

// Of a file that could not be run there is nothing to draw, but much to say.
std::string page_of_problems(const ReportedFile& file) {
  const std::string title = html_text(file.name) + " could not be run";
  return plain_page(title, "<h1>" + title + "</h1>\n<pre>" +
                               html_text(problems_text(file.name, file.problems, "", {})) + "</pre>\n");
}

}  // namespace

std::string html_report(const Report& report) {
  if (report.files.empty()) return {};
  const auto wrong = std::find_if(report.files.begin(), report.files.end(), [](const ReportedFile& file) {
    return file.status != ExitStatus::all_met;
  });
  const ReportedFile& shown = wrong != report.files.end() ? *wrong : report.files.front();
  if (!shown.problems.empty()) return page_of_problems(shown);
  // A search without a counterexample has nothing to draw.
  if (!shown.run) return plain_page(html_text(report_headline(report)), verdict_html(report, shown));
  PageOptions options;
  embed_engine(find_browser_files({}), options);
  const RunScenario page{*shown.run->file.scenario, shown.run->result, shown.run->file.text};
  constexpr std::string_view kMain = "<main>";
  std::string html = page_html(page, page, options);
  return html.insert(html.find(kMain) + kMain.size(), verdict_html(report, shown));
}

}  // namespace ackboard
