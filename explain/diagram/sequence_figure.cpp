// Lays out a sequence diagram: a column of step numbers, a lane for each part, and the rows from top to
// bottom.
#include <algorithm>
#include <cstdlib>
#include <utility>

#include "explain/diagram/figure.hpp"

namespace ackboard {
namespace {

class SequenceLayout {
 public:
  SequenceLayout(const Sequence& sequence, int width) : sequence_(sequence) {
    const int lanes = std::max(1, static_cast<int>(sequence.lanes.size()));
    lane_width_ = std::max(kLeastLaneWidth, (width - kNumberWidth) / lanes);
    // A word of ordinary length stays on one line, in bold.
    for (const SequenceLane& lane : sequence.lanes) {
      const TextBlock word(lane.name.substr(0, lane.name.find_first_of(" -_")), 76);
      lane_width_ = std::max(lane_width_, word.width * 10 / 9 + 1);
    }
    figure_.width = kNumberWidth + lanes * lane_width_;
  }

  Figure lay_out() && {
    const std::size_t lanes = sequence_.lanes.size();
    figure_.shapes.resize(lanes);  // for the lifelines, which lie behind everything else
    for (std::size_t lane = 0; lane < lanes; ++lane) add_head(lane);
    figure_.row_edges.push_back(y_);
    for (const SequenceRow& row : sequence_.rows) {
      const bool begins_step = &row == sequence_.rows.data() || (&row)[-1].step != row.step;
      if (begins_step) y_ += 6;
      const int top = y_;
      row.is_arrow() ? add_arrow(row) : add_note(row);
      begins_step ? add_number(row, top) : add_bracket();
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
  static constexpr int kNumberWidth = 24, kLeastLaneWidth = 60, kLeastTextWidth = 190;

  static Tone tone_of(const SequenceRow& row, Tone unmarked) {
    return row.mark == RowMark::none ? unmarked : row.mark == RowMark::fault ? Tone::fault : Tone::damage;
  }

  [[nodiscard]] int x_of(std::size_t lane) const {
    return kNumberWidth + static_cast<int>(lane) * lane_width_ + lane_width_ / 2;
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
    const int room = figure_.width - kNumberWidth - 2 * padding.x - 2;
    const TextBlock text(marked_text(row), std::min(room, std::max(width, kLeastTextWidth)));
    const int half = text.width / 2 + padding.x, bottom = y_ + text.height() + 2 * padding.y;
    x = std::min(std::max(x, kNumberWidth + half), figure_.width - half - 1);
    figure_.add(Kind::box, box, {x - half, y_}, {x + half, bottom});
    figure_.add_text(Kind::text, tone_of(row, Tone::ink), {x, y_ + padding.y}, text);
    y_ = bottom;
  }

  void add_arrow(const SequenceRow& row) {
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
  }

  void add_note(const SequenceRow& row) {
    const int top = y_, x = x_of(row.from);
    y_ += 4;
    add_label(row, x, lane_width_ * 4 / 3, tone_of(row, Tone::rule), {6, 3});
    // A note can cover several lanes, so a dot shows its own.
    figure_.add(Kind::box, tone_of(row, Tone::soft), {x - 2, top + 1}, {x + 2, top + 5});
    y_ += 2;
  }

  void add_number(const SequenceRow& row, int top) {
    number_bottom_ = top + 22;
    figure_.add(Kind::box, Tone::icon, {1, top + 4}, {19, number_bottom_});
    figure_.shapes.push_back({Kind::bold_text, Tone::icon, {{10, top + 13}}, std::to_string(row.step + 1)});
  }

  // Leads from a step's number to another row of that step.
  void add_bracket() {
    figure_.shapes.push_back({Kind::line, Tone::icon, {{10, number_bottom_}, {10, y_ - 10}, {18, y_ - 10}}});
  }

  const Sequence& sequence_;
  Figure figure_;
  int lane_width_ = 0, y_ = 0;
  int number_bottom_ = 0;
};

}  // namespace

Figure sequence_figure(const Sequence& sequence, int width) {
  return SequenceLayout(sequence, width).lay_out();
}

}  // namespace ackboard
