#include "gui/views/board_layout.hpp"

#include <algorithm>
#include <array>
#include <numeric>
#include <vector>

#include "explain/playback/ranks.hpp"

namespace ackboard {
namespace {

// One way to lay a board out. In units of the cards' own: a card, the room from one to the next along a link,
// and beside it. Where a pane is narrow, the links become shorter before the cards become smaller.
struct Shape {
  bool across;  // from left to right; else from top to bottom
  CardWords words;
  ImVec2 card;
  float least_link, most_link;  // the least is long enough for "in_process · 10 ms"
  float beside;
};

const std::array kAll{Shape{true, CardWords::all, {206, 122}, 92, 124, 28},
                      Shape{false, CardWords::all, {206, 122}, 56, 74, 24},
                      Shape{false, CardWords::in_few_lines, {290, 102}, 56, 74, 24}};
const Shape kSmallest{false, CardWords::few, {206, 104}, 46, 74, 24};

// Who is asked stands behind who asks. What is too long for one row goes on below, backwards.
struct Grid {
  explicit Grid(const Board& board) : ranks(ranks_of(board)) {
    heights.resize(std::max<std::size_t>(3, *std::max_element(ranks.begin(), ranks.end()) + 1));
    for (const std::size_t rank : ranks) ++heights[rank];
    columns = std::min(heights.size(), kMostColumns);
    for (std::size_t from = 0; from < heights.size(); from += columns) {
      const auto first = heights.begin() + static_cast<std::ptrdiff_t>(from);
      const auto count = std::min(columns, heights.size() - from);
      tallest.push_back(
          static_cast<float>(*std::max_element(first, first + static_cast<std::ptrdiff_t>(count))));
    }
  }

  // All rows, and the room between two of them.
  [[nodiscard]] float height() const {
    return std::accumulate(tallest.begin(), tallest.end(),
                           kBetweenRows * static_cast<float>(tallest.size() - 1));
  }

  static constexpr std::size_t kMostColumns = 4;
  static constexpr float kBetweenRows = 0.4F;  // of a card
  std::vector<std::size_t> ranks;              // of each part
  std::vector<std::size_t> heights;            // parts of each rank
  std::size_t columns = 0;
  std::vector<float> tallest;  // column of each row, in cards
};

ImVec2 usable(ImVec2 pane) { return {pane.x * 0.96F - 8, pane.y * 0.96F - 8}; }

// How large a board fits in that shape: its columns along the links, the tallest beside them.
float scale_in(const Shape& shape, const Grid& grid, ImVec2 room) {
  const ImVec2 card = shape.card;
  const auto columns = static_cast<float>(grid.columns);
  const float along = columns * (shape.across ? card.x : card.y) + (columns - 1) * shape.least_link;
  const float aside = grid.height() * ((shape.across ? card.y : card.x) + shape.beside) - shape.beside;
  return shape.across ? std::min(room.x / along, room.y / aside) : std::min(room.x / aside, room.y / along);
}

const Shape& best_shape(const Grid& board, ImVec2 room) {
  const Shape& best = *std::max_element(kAll.begin(), kAll.end(), [&](const Shape& left, const Shape& right) {
    return scale_in(left, board, room) < scale_in(right, board, room);
  });
  const float scale = scale_in(best, board, room);
  // Where the words would hardly be read, fewer and larger ones say more.
  return scale < kReadableFit && scale < scale_in(kSmallest, board, room) ? kSmallest : best;
}

// From the middle of one card to that of the next, along the links and beside them.
ImVec2 steps_of(const Shape& shape, const Grid& grid, ImVec2 room, float scale) {
  const auto columns = static_cast<float>(grid.columns);
  const float card = shape.across ? shape.card.x : shape.card.y;
  const float all = (shape.across ? room.x : room.y) / scale;
  const float along =
      card + std::clamp((all - columns * card) / (columns - 1), shape.least_link, shape.most_link);
  const float aside = (shape.across ? shape.card.y : shape.card.x) + shape.beside;
  return shape.across ? ImVec2(along, aside) : ImVec2(aside, along);
}

}  // namespace

float fit_of(const Board& board, ImVec2 pane) {
  const ImVec2 room = usable(pane);
  const Grid grid(board);
  return scale_in(best_shape(grid, room), grid, room);
}

BoardLayout lay_out(const Board& board, ImVec2 from, ImVec2 to, const Camera& camera, float text_scale) {
  const ImVec2 room = usable({to.x - from.x, to.y - from.y});
  const Grid grid(board);
  const Shape& shape = best_shape(grid, room);
  const float fitted = std::clamp(scale_in(shape, grid, room), 0.2F, 1.6F * text_scale);
  BoardLayout layout;
  layout.across = shape.across;
  layout.words = shape.words;
  layout.scale = fitted * camera.zoom;
  layout.card = ImVec2(shape.card.x * layout.scale, shape.card.y * layout.scale);

  const ImVec2 step = steps_of(shape, grid, room, fitted);
  const ImVec2 middle((from.x + to.x) / 2 + camera.moved.x, (from.y + to.y) / 2 + camera.moved.y);
  layout.is_folded = grid.tallest.size() > 1;
  std::vector<float> placed(grid.heights.size());
  std::vector<std::size_t> unplaced = grid.heights;
  for (const Part& part : board.parts) {
    const std::size_t rank = grid.ranks[layout.centres.size()];
    // A provider that notifies stands last in its column, so that its arrow to the next row crosses no card.
    const float place = part.notifies == kNoPart ? placed[rank]++ : static_cast<float>(--unplaced[rank]);
    const std::size_t row = rank / grid.columns, in_row = rank % grid.columns;
    const std::size_t column = row % 2 == 0 ? in_row : grid.columns - 1 - in_row;
    const float along = static_cast<float>(column) - (static_cast<float>(grid.columns) - 1) / 2;
    const auto rows = grid.tallest.begin();
    const float above = std::accumulate(rows, rows + static_cast<std::ptrdiff_t>(row),
                                        Grid::kBetweenRows * static_cast<float>(row));
    const float in_column = place + (grid.tallest[row] - static_cast<float>(grid.heights[rank])) / 2;
    const float aside = above + in_column - (grid.height() - 1) / 2;
    const ImVec2 at =
        shape.across ? ImVec2(along * step.x, aside * step.y) : ImVec2(aside * step.x, along * step.y);
    layout.centres.emplace_back(middle.x + at.x * layout.scale, middle.y + at.y * layout.scale);
  }
  return layout;
}

}  // namespace ackboard
