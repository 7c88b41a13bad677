// A page without scripts or external files. Each measure has a plot: the first varied parameter is on the x
// axis, and each combination of the others is a line.
#include "report/html/sweep_html.hpp"

#include <algorithm>
#include <array>
#include <map>

#include "io/values/goal_text.hpp"
#include "report/html/html.hpp"
#include "report/text/sweep_text.hpp"

namespace ackboard {
namespace {

constexpr double kPlotLeft = 84, kPlotWidth = 420, kPlotTop = 16, kPlotHeight = 200;
constexpr std::size_t kMostAxisLabels = 8;
// The palette of Okabe and Ito, which stays distinct with color blindness.
constexpr std::array kLineColors{"#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#555555"};

constexpr const char* kSweepStyle =
    "body{font:16px/1.5 system-ui,sans-serif;margin:2rem auto;max-width:72rem;padding:0 1rem;color:#1a1a1a;"
    "background:#fff}h1{font-size:1.4rem}figure{display:inline-block;margin:1rem 1rem 0 0;width:34rem;"
    "max-width:100%}figcaption{font-weight:600}svg{width:100%;font-size:12px}.table{overflow-x:auto}"
    "table{border-collapse:collapse}td,th{padding:.2rem .8rem;text-align:left;white-space:nowrap;"
    "border-bottom:1px solid #ddd}.best{font-weight:700;background:#e6f4ea}.key{margin-right:1.5rem;"
    "white-space:nowrap}";

struct PlotLine {
  std::string name;
  std::vector<std::size_t> rows;  // in the order of the x axis
};

std::vector<PlotLine> plot_lines(const SweepResult& sweep) {
  const std::vector<SweepRow>& rows = sweep.rows;
  const bool has_several = rows.size() > 1 && rows[0].variant != rows[1].variant;
  std::vector<PlotLine> lines;
  std::map<std::string, std::size_t> places;
  for (std::size_t at = 0; at < rows.size(); ++at) {
    std::string name = has_several ? rows[at].variant : "";
    for (std::size_t axis = 1; axis < sweep.paths.size(); ++axis) {
      name += (name.empty() ? "" : ", ") + short_path(sweep.paths[axis]) + " = " + rows[at].values[axis];
    }
    const auto [place, is_new] = places.try_emplace(name, lines.size());
    if (is_new) lines.push_back({name, {}});
    lines[place->second].rows.push_back(at);
  }
  return lines;
}

// A count of harm is plotted as its total, like in the table.
std::optional<double> plotted_value(const SweepRow& row, const MeasureKind& measure) {
  const SweepMeasure* cell = row.find(&measure);
  if (cell == nullptr || !(cell->total || cell->worst)) return std::nullopt;
  if (cell->total) return static_cast<double>(*cell->total);
  return static_cast<double>(*cell->worst) / parts_of_unit(measure.unit);
}

// The least of 1, 2, 4, 6, 8 and 10 times a power of ten that is at least `value`.
double axis_end(double value) {
  if (value <= 0) return 1;
  double power = 1e-9;
  while (power * 10 < value) power *= 10;
  for (const double factor : {1.0, 2.0, 4.0, 6.0, 8.0}) {
    if (power * factor >= value) return power * factor;
  }
  return power * 10;
}

std::string svg_text(double x, double y, const char* anchor, const std::string& text) {
  return "<text x=\"" + short_number(x) + "\" y=\"" + short_number(y) + "\" text-anchor=\"" + anchor + "\">" +
         html_text(text) + "</text>\n";
}

class SweepPlot {
 public:
  SweepPlot(const SweepResult& sweep, const std::vector<PlotLine>& lines, const MeasureKind& column)
      : sweep_(sweep), rows_(sweep.rows), lines_(lines), column_(column) {
    double largest = 0;
    for (const SweepRow& row : rows_) {
      largest = std::max(largest, plotted_value(row, column).value_or(0));
      if (const SweepMeasure* cell = row.find(&column)) goal_ = cell->goal;
    }
    end_ = axis_end(largest);
  }

  [[nodiscard]] std::string html() const {
    const std::string title = label_text(column_) + " (" + std::string(unit_name(column_)) + ")" +
                              (goal_.empty() ? "" : ", goal: " + goal_);
    std::string html = "<figure><figcaption>" + html_text(title) +
                       R"(</figcaption><svg viewBox="0 0 530 264" role="img" aria-label=")" +
                       html_text(title) + "\">\n" + axes();
    for (std::size_t at = 0; at < lines_.size(); ++at)
      html += line(lines_[at], kLineColors[at % kLineColors.size()]);
    return html + "</svg></figure>\n";
  }

 private:
  [[nodiscard]] double x_of(std::size_t place) const {
    return kPlotLeft +
           kPlotWidth * (static_cast<double>(place) + 0.5) / static_cast<double>(lines_[0].rows.size());
  }
  [[nodiscard]] double y_of(double value) const { return kPlotTop + kPlotHeight * (1 - value / end_); }

  [[nodiscard]] std::string axes() const {
    std::string svg;
    for (const double value : {0.0, end_ / 2, end_}) {
      svg += "<path d=\"M" + short_number(kPlotLeft) + " " + short_number(y_of(value)) + "h" +
             short_number(kPlotWidth) + "\" stroke=\"#ddd\"/>" +
             svg_text(kPlotLeft - 8, y_of(value) + 4, "end",
                      end_ < 0.1 && value > 0 ? short_number(value * 1000) + "e-3" : short_number(value));
    }
    const std::vector<std::size_t>& first = lines_[0].rows;
    for (std::size_t at = 0; at < first.size(); at += (first.size() + kMostAxisLabels - 1) / kMostAxisLabels)
      svg += svg_text(x_of(at), kPlotTop + kPlotHeight + 20, "middle", rows_[first[at]].values[0]);
    return svg + svg_text(kPlotLeft + kPlotWidth / 2, kPlotTop + kPlotHeight + 42, "middle",
                          short_path(sweep_.paths[0]));
  }

  // A row without a value interrupts the line.
  [[nodiscard]] std::string line(const PlotLine& line, const std::string& color) const {
    std::string path, marks;
    bool is_joined = false;
    for (std::size_t at = 0; at < line.rows.size(); ++at) {
      const SweepRow& row = rows_[line.rows[at]];
      const std::optional<double> value = plotted_value(row, column_);
      if (value) {
        const std::string x = short_number(x_of(at)), y = short_number(y_of(*value));
        path.append(is_joined ? "L" : "M").append(x).append(" ").append(y);
        marks.append("<circle cx=\"").append(x).append("\" cy=\"").append(y);
        marks.append(sweep_.best == line.rows[at] ? "\" r=\"8" : "\" r=\"4");
        marks.append("\" fill=\"").append(row.conclusion == Conclusion::pass ? color : "#fff").append("\"/>");
      }
      is_joined = value.has_value();
    }
    return "<g stroke=\"" + color + R"(" stroke-width="2"><path fill="none" d=")" + path + "\"/>" + marks +
           "</g>\n";
  }

  const SweepResult& sweep_;
  const std::vector<SweepRow>& rows_;
  const std::vector<PlotLine>& lines_;
  const MeasureKind& column_;
  std::string goal_;  // of the last row that has the measure
  double end_ = 1;
};

std::string plot_legend(const std::vector<PlotLine>& lines) {
  std::string html =
      "<p>A filled point is a row that passes every goal. The large one is the best, if any. The values on "
      "the x axis are evenly spaced.</p>\n";
  if (lines.size() > kLineColors.size())
    return html + "<p>There are too many lines for a legend; see the table.</p>\n";
  for (std::size_t at = 0; at < lines.size() && lines.size() > 1; ++at) {
    html += std::string(R"(<span class="key"><span style="color:)") + kLineColors.at(at) +
            "\">&#9679;</span> " + html_text(lines[at].name) + "</span>\n";
  }
  return html;
}

std::string sweep_table_html(const SweepResult& sweep) {
  const std::vector<std::vector<std::string>> table = sweep_table(sweep);
  std::string html = "<div class=\"table\"><table>\n";
  for (std::size_t at = 0; at < table.size(); ++at) {
    html += at > 0 && sweep.best == at - 1 ? "<tr class=\"best\">" : "<tr>";
    for (const std::string& cell : table[at]) html += (at == 0 ? "<th>" : "<td>") + html_text(cell);
    html += '\n';
  }
  return html + "</table></div>\n";
}

}  // namespace

std::string sweep_html(const SweepResult& sweep) {
  const std::vector<PlotLine> lines = plot_lines(sweep);
  std::string html =
      "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n<meta name=\"generator\" content=\"" +
      html_text(kEngine) +
      "\">\n<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">\n<title>Sweep of " +
      html_text(sweep.scenario) + "</title>\n<style>" + kSweepStyle + "</style>\n<h1>" +
      html_text(sweep_headline(sweep)) + "</h1>\n" + plot_legend(lines) + "<div>\n";
  for (const MeasureKind* column : sweep_columns(sweep)) html += SweepPlot(sweep, lines, *column).html();
  html += "</div>\n" + sweep_table_html(sweep) + "<ul>\n";
  for (const std::string& remark : sweep_remarks(sweep)) html += "<li>" + html_text(remark) + "\n";
  return html + "</ul>\n";
}

}  // namespace ackboard
