// Lays out the shares of a late job's time as a bar with a legend, and the queue's length over time.
#include <algorithm>
#include <array>

#include "explain/diagram/figure.hpp"
#include "explain/diagram/prose.hpp"
#include "io/text/say.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {
namespace {

// Each of these functions returns the height at which its drawing ends.
int add_chart_label(Figure& figure, Tone tone, FigurePoint top_left, int width, const std::string& text) {
  const TextBlock block(with_curly_quotes(text), width);
  figure.add_text(FigureShape::Kind::left_text, tone, top_left, block);
  return top_left.y + block.height() + 3;
}

int add_time_bar(Figure& figure, const TimeChart& chart, int width) {
  constexpr int kHeight = 20, kLeastWidth = 3, kSwatch = 11, kIndent = 17;
  constexpr std::array<Tone, TimeChart::kMostBars - 1> kOtherTones{Tone::soft, Tone::icon, Tone::fault,
                                                                   Tone::ink};
  const int top = add_chart_label(figure, Tone::ink, {}, width, chart.title);
  Duration all{}, before{};
  for (const TimeChart::Bar& bar : chart.bars) all += bar.time;
  const int shared = width - kLeastWidth * static_cast<int>(chart.bars.size());
  int left = 0, reserved = 0, y = top + kHeight + 6;
  std::size_t others = 0;
  for (const TimeChart::Bar& bar : chart.bars) {
    const Tone tone = bar.is_cause ? Tone::damage : kOtherTones.at(others++);
    before += bar.time;
    reserved += kLeastWidth;
    const int right = reserved + static_cast<int>(before / (all / shared + 1ns));
    figure.add(FigureShape::Kind::solid, tone, {left, top}, {right - 1, top + kHeight});
    figure.add(FigureShape::Kind::solid, tone, {0, y + 2}, {kSwatch, y + 2 + kSwatch});
    y = add_chart_label(figure, bar.is_cause ? tone : Tone::ink, {kIndent, y}, width - kIndent, bar.label);
    left = right;
  }
  return y;
}

int add_queue_plot(Figure& figure, const TimeChart& chart, FigurePoint corner, int width) {
  constexpr int kHeight = 56;
  const std::uint64_t peak = *std::max_element(chart.queue_peaks.begin(), chart.queue_peaks.end());
  const std::string title =
      say("Queue length (peak: {1})", {rounded_text(Quantity::count, static_cast<std::int64_t>(peak))});
  const int base = add_chart_label(figure, Tone::ink, corner, width, title) + kHeight;
  figure.add(FigureShape::Kind::line, Tone::rule, {corner.x, base}, {corner.x + width, base});
  FigureShape line{FigureShape::Kind::line, Tone::icon, {}};
  const int last = static_cast<int>(chart.queue_peaks.size()) - 1;
  for (const std::uint64_t length : chart.queue_peaks) {
    line.points.push_back({corner.x + width * static_cast<int>(line.points.size()) / last,
                           base - static_cast<int>(length * kHeight / std::max<std::uint64_t>(peak, 1))});
  }
  figure.shapes.push_back(std::move(line));
  const TextBlock end(rounded_text(chart.queue_span), width);
  figure.add_text(FigureShape::Kind::text, Tone::soft, {corner.x + width - end.width / 2, base + 3}, end);
  return add_chart_label(figure, Tone::soft, {corner.x, base + 3}, width, "0");
}

}  // namespace

Figure time_figure(const TimeChart& chart, int width) {
  constexpr int kLeastWidth = 200, kWidthForColumns = 460, kGap = 24;
  Figure figure{std::max(width, kLeastWidth)};
  const bool has_columns = width >= kWidthForColumns;
  const int bar_width = has_columns ? width * 11 / 20 : figure.width;
  const int bar_end = add_time_bar(figure, chart, bar_width);
  const FigurePoint corner = has_columns ? FigurePoint{bar_width + kGap, 0} : FigurePoint{0, bar_end + 6};
  figure.height = std::max(bar_end, add_queue_plot(figure, chart, corner, figure.width - corner.x - 1)) + 8;
  return figure;
}

}  // namespace ackboard
