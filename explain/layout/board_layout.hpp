// Places the parts and links of a board. The player, the page and the HTML reports all use this layout.
//
// The parts stand in ranks, in the order in which work reaches them. A link that skips a rank has a lane of
// its own there, and each label has room beside its link. So no link crosses a card or a label, whatever the
// board.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/part_kind.hpp"

namespace ackboard {

// All lengths have the caller's unit, which should be about a CSS pixel. The origin is at the top left.
struct LayoutPoint {
  float x = 0, y = 0;
};

struct LayoutBox {
  LayoutPoint from, to;

  [[nodiscard]] LayoutPoint center() const { return {(from.x + to.x) / 2, (from.y + to.y) / 2}; }
};

// A board's topology, with the size of what the caller draws. All replicas of a part are one card.
struct BoardGraph {
  struct Card {
    Role role{};
    LayoutPoint size;
  };
  struct Arrow {
    std::size_t from = 0, to = 0;  // two different cards
    LayoutPoint label;             // its size
    bool is_two_way = false;       // it also stands for the opposite link
  };
  std::vector<Card> cards;
  std::vector<Arrow> arrows;
};

struct LinkRoute {
  std::vector<LayoutPoint> points;  // from the edge of one card to the edge of the other
  LayoutBox label;

  // The point after that share of the route's length, from 0 to 1.
  [[nodiscard]] LayoutPoint at(float share) const;
};

// `stacked` flows downward too, with all cards in one column. It suits cards that are as wide as the screen.
// A link between neighbors runs at the left, and any other link passes the cards on the right.
enum class Flow : std::uint8_t { rightward, downward, stacked };

struct BoardLayout {
  LayoutPoint size;
  std::vector<LayoutBox> cards;   // as in the graph
  std::vector<LinkRoute> routes;  // one for each arrow
};

// Each card's rank is higher than those of the cards that send it work, except where the links form a cycle.
std::vector<std::size_t> flow_ranks(const BoardGraph& graph);

// Gives each card a rank of its own. Cards that no producer's work reaches, such as a recovery, come last.
std::vector<std::size_t> stacked_ranks(const BoardGraph& graph);

// If the board is shorter than `length` in the direction of the flow, its links grow towards that length.
BoardLayout lay_out_board(const BoardGraph& graph, Flow flow, float length = 0);

}  // namespace ackboard
