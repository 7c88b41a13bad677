#include "report/text/overview_text.hpp"

#include <algorithm>
#include <numeric>
#include <vector>

#include "report/ci/overview.hpp"

namespace ackboard {
namespace {

// A first cell that is too wide for its column gets a line of its own.
struct OverviewLine {
  std::vector<std::string> cells;
  Ink ink = Ink::plain;
  std::string remark{};
};

std::string overview_value(const ComparisonCell& cell) {
  return cell.verdict == "fail" ? cell.value + " fail" : cell.value;
}

std::vector<OverviewLine> overview_lines(const std::vector<OverviewRow>& rows) {
  std::vector<OverviewLine> lines{{{"File, variant", "Verdict"}, Ink::bold}};
  for (const MeasureKind* measure : overview_measures()) lines.front().cells.emplace_back(measure->label);
  const FileFindings* file = nullptr;
  std::vector<std::string> shown_goals;
  for (const OverviewRow& row : rows) {
    if (row.variant.empty()) {
      lines.push_back({{printable(row.file->name), row.verdict}, row.ink});
      continue;
    }
    std::vector<std::string> goals{"", "goal:"}, values{"  " + printable(row.variant), row.verdict};
    for (const ComparisonCell& cell : row.cells) {
      goals.push_back(cell.goal.empty() ? "-" : cell.goal);
      values.push_back(overview_value(cell));
    }
    if (row.cells.front().value.empty()) goals.resize(1);
    if (row.file != file || (goals != shown_goals && goals.size() > 1)) {
      lines.push_back({shown_goals = goals});
      if (row.file != file) lines.back().cells.front() = printable(row.file->name);
    }
    file = row.file;
    lines.push_back({std::move(values), row.ink, row.other_violations});
  }
  return lines;
}

std::string overview_line_text(const OverviewLine& line, const std::vector<std::size_t>& widths,
                               const Style& style) {
  const std::string& first = line.cells.front();
  const bool fits = display_width(first) <= widths.front() || line.cells.size() == 1;
  std::string text = fits ? padded(first, widths.front()) : first + "\n" + std::string(widths.front(), ' ');
  for (std::size_t at = 1; at < line.cells.size(); ++at)
    text.append(kColumnGap, ' ') += padded(line.cells[at], widths[at]);
  text = inked(style, line.ink, without_end_spaces(std::move(text))) + "\n";
  if (line.remark.empty()) return text;
  return text +
         paragraph(std::string(widths.front() + kColumnGap, ' ') + "  on ", line.remark, style.columns);
}

std::string overview_list(const std::vector<OverviewRow>& rows, const Style& style) {
  std::string text;
  for (const OverviewRow& row : rows) {
    const std::string title = row.file->name + (row.variant.empty() ? "" : ", " + row.variant);
    text += inked(style, row.ink, paragraph("", printable(title) + ": " + row.verdict, style.columns));
    std::vector<std::string> values;
    for (std::size_t at = 0; at < row.cells.size() && !row.cells[at].value.empty(); ++at) {
      const ComparisonCell& cell = row.cells[at];
      values.push_back(std::string(overview_measures().at(at)->label) + " " + overview_value(cell) +
                       (cell.goal.empty() ? "" : " (goal: " + cell.goal + ")"));
    }
    add_once(values, row.other_violations);
    if (!values.empty()) text += paragraph("  ", joined(values, ", "), style.columns);
  }
  return text;
}

// A run without a fault says little about a design.
std::string faultless_note(const Findings& report, const Style& style) {
  constexpr std::size_t kMostNames = 3;
  const auto has_fault = [](const VariantResult& each) {
    return std::any_of(each.faults.begin(), each.faults.end(),
                       [](const FaultResult& fault) { return fault.hits > 0; });
  };
  std::vector<std::string> names;
  for (const FileFindings& file : report.files) {
    if (file.run && file.status == ExitStatus::all_met &&
        std::none_of(file.run->result.variants.begin(), file.run->result.variants.end(), has_fault))
      names.push_back(printable(file.name));
  }
  if (names.empty()) return {};
  return paragraph(
      "",
      "No fault was injected in " +
          (names.size() > kMostNames ? counted(names.size(), "passing file") : joined(names, ", ")) +
          ". `ackboard search` tries faults at every point.",
      style.columns);
}

}  // namespace

std::string overview_text(const Findings& report, const Style& style) {
  constexpr std::size_t kNarrowestNames = 4;
  const std::vector<OverviewRow> rows = overview_of(report);
  const std::vector<OverviewLine> lines = overview_lines(rows);
  std::vector<std::size_t> widths(lines.front().cells.size());
  for (const OverviewLine& line : lines) {
    for (std::size_t at = 0; at < line.cells.size(); ++at)
      widths[at] = std::max(widths[at], display_width(line.cells[at]));
  }
  const std::size_t rest =
      std::accumulate(widths.begin() + 1, widths.end(), (widths.size() - 1) * kColumnGap);
  if (rest + kNarrowestNames > style.columns)
    return overview_list(rows, style) + faultless_note(report, style);
  widths.front() = std::min(widths.front(), style.columns - rest);
  std::string text;
  for (const OverviewLine& line : lines) {
    text += overview_line_text(line, widths, style);
    if (&line == &lines.front()) text.append(widths.front() + rest, '-') += '\n';
  }
  return text + faultless_note(report, style);
}

}  // namespace ackboard
