#include "report/html/overview_html.hpp"

#include <map>
#include <utility>

#include "report/ci/overview.hpp"
#include "report/ci/summary.hpp"
#include "report/html/html.hpp"

namespace ackboard {
namespace {

// The ID of each failure's element, by file and variant. The errors of a file have no variant.
using FailureIds = std::map<std::pair<const FileFindings*, std::string>, std::string>;

std::string failure_notes_html(const Failure& failure) {
  std::string html = "<p>" + html_text(failure.subject + ": " + failure.what) + "</p>\n";
  for (const std::string& note : failure.notes) {
    html += "<p>" + html_text(note) + "</p>\n";
    const auto explained = failure.explanations.find(note);
    if (explained == failure.explanations.end()) continue;
    html += "<ol>\n";
    for (const SequenceStep& step : explained->second->steps)
      html += "<li>" + html_text(step.text) + "</li>\n";
    html += "</ol>\n";
  }
  return failure.replay.empty() ? html : html + "<pre>" + html_text(failure.replay) + "</pre>\n";
}

std::string file_failures_html(const FileFindings& file, FailureIds& ids) {
  std::string html, errors;
  const auto add = [&](const std::string& variant, const std::string& title, const std::string& body) {
    const std::string id = "failure-" + std::to_string(ids.size() + 1);
    ids.emplace(std::pair(&file, variant), id);
    html += "<article id=\"" + id + "\">\n<h3>" + html_text(title) + "</h3>\n" + body + "</article>\n";
  };
  for (const Failure& failure : failures_in(file)) {
    if (failure.variant == nullptr) {
      errors += failure_notes_html(failure);
    } else {
      const std::string& name = failure.variant->name;
      add(name, name == "default" ? file.name : file.name + ", " + name, failure_notes_html(failure));
    }
  }
  if (!errors.empty()) add({}, file.name + " could not be run", errors);
  return html;
}

std::string overview_cell_html(const ComparisonCell& cell, const MeasureKind& measure) {
  if (cell.value.empty()) return "<td></td>";
  const std::string value = html_text(cell.value);
  return "<td data-label=\"" + html_text(measure.label) + "\">" +
         (cell.verdict == "fail" ? "<b>" + value + " fail</b>" : value) +
         (cell.goal.empty() ? "" : " <small>goal: " + html_text(cell.goal) + "</small>") + "</td>";
}

std::string overview_row_html(const OverviewRow& row, const FailureIds& ids) {
  const auto id = ids.find({row.file, row.variant});
  std::string html = row.ink == Ink::red ? "<tr class=\"failing\">" : "<tr>";
  html +=
      "<th scope=\"row\">" + html_text(row.file->name) + "</th><td>" + html_text(row.variant) + "</td><td>";
  html += id == ids.end() ? row.verdict : "<a href=\"#" + id->second + "\">" + row.verdict + "</a>";
  if (!row.other_violations.empty()) html += " <small>" + html_text(row.other_violations) + "</small>";
  html += "</td>";
  for (std::size_t at = 0; at < row.cells.size(); ++at)
    html += overview_cell_html(row.cells[at], *overview_measures().at(at));
  return html + "</tr>\n";
}

}  // namespace

std::string overview_html(const Findings& report) {
  FailureIds ids;
  std::string failures;
  for (const FileFindings& file : report.files) failures += file_failures_html(file, ids);
  if (!report.has_overview) return failures;
  std::string html = "<table>\n<thead><tr>";
  const auto add_title = [&html](std::string_view title) {
    html += "<th scope=\"col\">" + html_text(title) + "</th>";
  };
  for (const char* title : {"File", "Variant", "Verdict"}) add_title(title);
  for (const MeasureKind* measure : overview_measures()) add_title(measure->label);
  html += "</tr></thead>\n<tbody>\n";
  for (const OverviewRow& row : overview_of(report)) html += overview_row_html(row, ids);
  return html + "</tbody>\n</table>\n" + failures;
}

// On a phone, each row becomes a card with two columns.
std::string_view overview_style() {
  return R"(
.results{margin:2rem 0 0;padding-bottom:1.5rem;border-bottom:2px solid;font-size:.9375rem;break-inside:auto}
.results h3{margin:1.75rem 0 .5rem;font-size:1.0625rem}
.results table{margin-top:1.5rem;line-height:1.35}
.results tr>*{width:auto;padding:.45rem .75rem .45rem 0}
.results tbody tr>:nth-child(-n+3){overflow-wrap:anywhere;min-width:8em}
.results td[data-label]{white-space:nowrap}
.results small{display:block;color:var(--soft)}
.results .failing a,.results .failing b{color:var(--accent);font-weight:640}
.results article{padding-left:1rem;border-left:3px solid var(--line)}
.results article:target{border-color:var(--accent)}
.results p,.results ol,.results ul{margin:.4rem 0;max-width:60rem}
.results ol,.results ul{padding-left:1.5rem}
.results pre{padding:.5rem;background:var(--panel);white-space:pre-wrap}
@media screen and (max-width:899px){
.results thead,.results td:empty{display:none}
.results tbody tr{display:grid;grid-template-columns:1fr 1fr;padding:.6rem 0;border-top:1px solid var(--line)}
.results tr>*{padding:.2rem .5rem .2rem 0;border:0}
.results tbody th{grid-column:1/-1;font-weight:640}
.results td[data-label]{white-space:normal}
.results td[data-label]::before{content:attr(data-label);display:block;font-size:.8125rem;color:var(--soft)}
}
)";
}

}  // namespace ackboard
