#include "explain/layout/board_layout.hpp"

#include <algorithm>
#include <filesystem>

#include "explain/diagram/figure.hpp"
#include "explain/layout/drafted_board.hpp"
#include "io/files/whole_file.hpp"
#include "io/scenario/scenario.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/dice.hpp"

namespace ackboard::board_layout_test {
namespace {

constexpr float kRounding = 0.2F;

bool overlap(const LayoutBox& one, const LayoutBox& other) {
  return one.from.x + kRounding < other.to.x && other.from.x + kRounding < one.to.x &&
         one.from.y + kRounding < other.to.y && other.from.y + kRounding < one.to.y;
}

bool is_on_edge(LayoutPoint point, const LayoutBox& card) {
  return !overlap({point, point}, card) &&
         overlap({{point.x - 1, point.y - 1}, {point.x + 1, point.y + 1}}, card);
}

// Returns the first rule that the layout violates. The bounding box of a segment stands for the segment.
std::string flaw_of(const BoardGraph& graph, const BoardLayout& layout) {
  std::vector<LayoutBox> boxes = layout.cards;
  for (const LinkRoute& route : layout.routes) boxes.push_back(route.label);
  for (std::size_t one = 0; one < boxes.size(); ++one) {
    const LayoutBox& box = boxes[one];
    if (box.from.x < 0 || box.from.y < 0 || box.to.x > layout.size.x || box.to.y > layout.size.y)
      return "outside";
    for (std::size_t other = 0; other < one; ++other) {
      if (overlap(box, boxes[other])) return "two cards or labels overlap";
    }
  }
  for (std::size_t arrow = 0; arrow < graph.arrows.size(); ++arrow) {
    const std::vector<LayoutPoint>& points = layout.routes[arrow].points;
    if (!is_on_edge(points.front(), layout.cards[graph.arrows[arrow].from])) return "a link starts elsewhere";
    if (!is_on_edge(points.back(), layout.cards[graph.arrows[arrow].to])) return "a link ends elsewhere";
    for (std::size_t at = 1; at < points.size(); ++at) {
      const LayoutPoint from = points[at - 1], to = points[at];
      const LayoutBox segment{{std::min(from.x, to.x), std::min(from.y, to.y)},
                              {std::max(from.x, to.x), std::max(from.y, to.y)}};
      for (const LayoutBox& box : boxes) {
        if (overlap(segment, box)) return "a link crosses a card or a label";
      }
    }
  }
  return {};
}

void check_all_flows(const BoardGraph& graph) {
  for (const Flow flow : {Flow::rightward, Flow::downward, Flow::stacked}) {
    for (const float length : {360.0F, 1280.0F, 1920.0F})
      CHECK(flaw_of(graph, lay_out_board(graph, flow, length)).empty());
  }
}

BoardGraph chain_with_a_fork() {
  const LayoutPoint card{160, 80}, label{40, 16};
  return {{{Role::store, card},
           {Role::consumer, card},
           {Role::broker, card},
           {Role::publisher, card},
           {Role::called, card}},
          {{3, 2, label}, {2, 1, label}, {1, 0, label}, {1, 4, label}}};
}

}  // namespace

TEST_CASE("work flows in one direction, and a chain of parts is straight", "[layout]") {
  const BoardGraph graph = chain_with_a_fork();
  CHECK(flow_ranks(graph) == std::vector<std::size_t>{3, 2, 1, 0, 3});
  const BoardLayout rightward = lay_out_board(graph, Flow::rightward, 1200);
  const BoardLayout downward = lay_out_board(graph, Flow::downward);
  CHECK(std::abs(rightward.size.x - 1200) < 1);
  for (const std::size_t card : {1U, 2U}) {
    CHECK(rightward.cards[card + 1].to.x < rightward.cards[card].from.x);
    CHECK(rightward.cards[card + 1].from.y == rightward.cards[card].from.y);
    CHECK(downward.cards[card + 1].to.y < downward.cards[card].from.y);
  }
  CHECK(rightward.routes[0].at(0.5F).x == (rightward.cards[3].to.x + rightward.cards[2].from.x) / 2);
}

TEST_CASE("a stack has one column, a link that passes a card beside it, and a recovery at its end",
          "[layout]") {
  BoardGraph graph = chain_with_a_fork();
  graph.cards.push_back({Role::scheduler, graph.cards[0].size});
  graph.arrows.push_back({5, 0, graph.arrows[0].label});
  CHECK(stacked_ranks(graph) == std::vector<std::size_t>{3, 2, 1, 0, 4, 5});
  const BoardLayout layout = lay_out_board(graph, Flow::stacked);
  for (const LayoutBox& card : layout.cards) CHECK(card.from.x == 0);
  CHECK(layout.routes[0].at(0).x == layout.routes[0].at(1).x);
  CHECK(layout.routes[3].at(0.5F).x > layout.cards[0].to.x);
  CHECK(layout.size.x < layout.cards[0].to.x + 30);
}

TEST_CASE("a relay stands after the database that it polls, and a cycle does not stretch a board",
          "[layout]") {
  const BoardGraph graph{{{Role::broker, {}}, {Role::consumer, {}}, {Role::store, {}}, {Role::relay, {}}},
                         {{0, 1, {}}, {1, 2, {}}, {3, 2, {}}, {3, 0, {}}}};
  CHECK(flow_ranks(graph) == std::vector<std::size_t>{0, 1, 2, 3});
}

TEST_CASE("nothing overlaps in the layout of a random board of up to 30 parts", "[layout]") {
  for (std::uint64_t seed = 0; seed < 90; ++seed) {
    CAPTURE(seed);
    Dice dice(seed);
    const auto between = [&](std::uint64_t least, std::uint64_t most) {
      return static_cast<float>(least + dice.below(most - least));
    };
    BoardGraph graph;
    const std::size_t parts = 1 + seed % 30;
    for (std::size_t part = 0; part < parts; ++part)
      graph.cards.push_back({static_cast<Role>(dice.below(7)), {between(60, 240), between(50, 200)}});
    for (std::size_t link = 0; link < parts * 3 / 2; ++link) {
      const BoardGraph::Arrow arrow{dice.below(parts), dice.below(parts), {between(20, 110), 16}};
      if (arrow.from != arrow.to) graph.arrows.push_back(arrow);
    }
    check_all_flows(graph);
  }
}

TEST_CASE("a bundled board has one card for all replicas, and a figure in which nothing overlaps",
          "[layout]") {
  std::size_t boards = 0;
  for (const auto& file : std::filesystem::recursive_directory_iterator(ACKBOARD_SOURCE_DIR "/scenarios")) {
    if (file.path().extension() != ".json") continue;
    CAPTURE(file.path());
    const auto read = read_scenario(read_whole_file(file.path()).value(), {});
    REQUIRE(read);
    const Variant& variant = read->variants.back();
    DraftedBoard drafted(variant.board);
    CHECK(drafted.parts.size() == variant.document.find("board")->members.size());
    for (BoardGraph::Card& card : drafted.graph.cards) card.size = {170, 88};
    for (BoardGraph::Arrow& arrow : drafted.graph.arrows) arrow.label = {50, 16};
    check_all_flows(drafted.graph);
    const Figure figure = board_figure(variant.board, {}, 328);
    const auto is_card = [](const FigureShape& shape) { return shape.kind == FigureShape::Kind::box; };
    CHECK(std::count_if(figure.shapes.begin(), figure.shapes.end(), is_card) == std::ssize(drafted.parts));
    ++boards;
  }
  CHECK(boards > 30);
}

}  // namespace ackboard::board_layout_test
