// Lays out a sequence diagram: a column of times, a lane for each part, and the rows from top to bottom.
#include <algorithm>
#include <cstdlib>
#include <utility>

#include "explain/diagram/figure.hpp"

namespace ackboard {
namespace {

// Seconds, as in the cause below the diagram.
std::string row_time_text(Time at) {
  const std::int64_t ms = (at - kStart + std::chrono::microseconds(500)) / std::chrono::milliseconds(1);
  const std::string decimals = "." + std::to_string(1000 + ms % 1000).substr(1);
  return std::to_string(ms / 1000) + (ms < 1'000'000 ? decimals : "") + " s";
}

class SequenceLayout {
 public:
  SequenceLayout(const Sequence& sequence, int width) : sequence_(sequence) {
    const int lanes = std::max(1, static_cast<int>(sequence.lanes.size()));
    lane_width_ = std::max(kLeastLaneWidth, (width - kTimeWidth) / lanes);
    // A name of ordinary length stays on one line, in bold.
    for (const SequenceLane& lane : sequence.lanes)
      lane_width_ = std::max(lane_width_, TextBlock(lane.name, 76).width * 10 / 9 + 1);
    figure_.width = kTimeWidth + lanes * lane_width_;
  }

  Figure lay_out() && {
    const std::size_t lanes = sequence_.lanes.size();
    figure_.shapes.resize(lanes);  // for the lifelines, which lie behind everything else
    for (std::size_t lane = 0; lane < lanes; ++lane) add_head(lane);
    figure_.row_edges.push_back(y_);
    for (const SequenceRow& row : sequence_.rows) {
      add_time(row, row.is_arrow() ? add_arrow(row) : add_note(row));
      figure_.row_edges.push_back(y_);
    }
    figure_.height = y_ + 4;
    for (std::size_t lane = 0; lane < lanes; ++lane)
      figure_.shapes[lane] = {
          Kind::line, Tone::rule, {{x_of(lane), figure_.row_edges[0]}, {x_of(lane), figure_.height}}};
    return std::move(figure_);
  }

 private:
  using Kind = FigureShape::Kind;
  static constexpr int kTimeWidth = 52, kLeastLaneWidth = 64, kLeastTextWidth = 190;

  static Tone tone_of(const SequenceRow& row, Tone unmarked) {
    return row.mark == RowMark::none ? unmarked : row.mark == RowMark::fault ? Tone::fault : Tone::damage;
  }

  [[nodiscard]] int x_of(std::size_t lane) const {
    return kTimeWidth + static_cast<int>(lane) * lane_width_ + lane_width_ / 2;
  }

  void add_head(std::size_t lane) {
    const SequenceLane& part = sequence_.lanes[lane];
    const TextBlock name(part.name, lane_width_ * 9 / 10);
    figure_.add_icon(part.kind, Tone::icon, {x_of(lane), kIconSide / 2 + 2});
    figure_.add_text(Kind::bold_text, Tone::ink, {x_of(lane), kIconSide + 6}, name);
    y_ = std::max(y_, kIconSide + 10 + name.height());
  }

  // Adds the row's text in a box that stays inside the figure, and moves below it.
  void add_label(const SequenceRow& row, int x, int width, Tone box, FigurePoint padding) {
    const int room = figure_.width - kTimeWidth - 2 * padding.x - 2;
    const TextBlock text(marked_text(row), std::min(room, std::max(width, kLeastTextWidth)));
    const int half = text.width / 2 + padding.x, bottom = y_ + text.height() + 2 * padding.y;
    x = std::min(std::max(x, kTimeWidth + half), figure_.width - half - 1);
    figure_.add(Kind::box, box, {x - half, y_}, {x + half, bottom});
    figure_.add_text(Kind::text, tone_of(row, Tone::ink), {x, y_ + padding.y}, text);
    y_ = bottom;
  }

  // Returns the height of the arrow.
  int add_arrow(const SequenceRow& row) {
    const int from = x_of(row.from), to = x_of(row.to);
    const bool is_marked = row.mark != RowMark::none;
    y_ += 2;
    add_label(row, (from + to) / 2, std::abs(to - from) - 12, tone_of(row, Tone::paper),
              is_marked ? FigurePoint{6, 3} : FigurePoint{1, 0});
    const FigurePoint start{from, y_ + (row.is_lost ? 8 : 4)};
    const FigurePoint end{row.is_lost ? from + (to - from) * 3 / 4 : to, start.y};
    const Tone tone = tone_of(row, Tone::ink);
    figure_.add(row.kind == SequenceRow::Kind::response ? Kind::dashed_line : Kind::line, tone, start, end);
    row.is_lost ? figure_.add_cross(tone, end) : figure_.add_arrow_head(tone, start, end);
    y_ = start.y + 6;
    return start.y;
  }

  // Returns the height of the note's center.
  int add_note(const SequenceRow& row) {
    const int top = y_;
    const bool is_gap = row.kind == SequenceRow::Kind::gap;
    y_ += 4;
    add_label(row, is_gap ? (kTimeWidth + figure_.width) / 2 : x_of(row.from), lane_width_ * 4 / 3,
              tone_of(row, is_gap ? Tone::paper : Tone::rule), {6, 3});
    // A note can cover several lanes, so a dot shows its own.
    const int x = x_of(row.from);
    if (!is_gap) figure_.add(Kind::box, tone_of(row, Tone::soft), {x - 2, top + 1}, {x + 2, top + 5});
    y_ += 2;
    return (top + y_) / 2;
  }

  void add_time(const SequenceRow& row, int y) {
    const std::string time = row_time_text(row.at);
    if (row.kind != SequenceRow::Kind::gap && std::exchange(last_time_, time) != time)
      figure_.shapes.push_back({Kind::small_text, Tone::soft, {{kTimeWidth / 2 - 1, y}}, time});
  }

  const Sequence& sequence_;
  Figure figure_;
  int lane_width_ = 0, y_ = 0;
  std::string last_time_;
};

}  // namespace

Figure sequence_figure(const Sequence& sequence, int width) {
  return SequenceLayout(sequence, width).lay_out();
}

}  // namespace ackboard
