// A layered drawing in the manner of Sugiyama. It is computed for a rightward flow, and mirrored for a
// downward one: x runs along the flow, and y across it.
#include "explain/layout/board_layout.hpp"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <utility>

namespace ackboard {
namespace {

constexpr float kBetweenCards = 20;
constexpr float kLaneClearance = 6;  // on each side of a link
constexpr float kLabelOffset = 11;   // from a link, so that a message passes below its label
constexpr float kPortPitch = 30;     // between two links at one card
constexpr float kStackedPort = 16;   // from the corner of a stacked card, and between its links
constexpr float kLeastBend = 11, kMostBend = 48, kMostStretch = 150;
constexpr int kSweeps = 8, kCurveSegments = 12;

// Something that takes room across the flow: a card, the lane of a link, or a link with its label.
struct Spot1D {
  float before = 0, after = 0;  // the room on both sides of `y`
  float y = 0, wanted = 0;
};

// Moves the spots as near to where they want to be as their order and sizes allow (isotonic regression).
void pack_spots(const std::vector<Spot1D*>& spots) {
  struct Block {
    std::size_t first = 0;
    float count = 0, sum = 0;
  };
  std::vector<Block> blocks;
  std::vector<float> offsets;
  for (std::size_t at = 0; at < spots.size(); ++at) {
    offsets.push_back(at == 0 ? 0 : offsets.back() + spots[at - 1]->after + spots[at]->before);
    Block block{at, 1, spots[at]->wanted - offsets.back()};
    while (!blocks.empty() && blocks.back().sum / blocks.back().count > block.sum / block.count) {
      block = {blocks.back().first, blocks.back().count + block.count, blocks.back().sum + block.sum};
      blocks.pop_back();
    }
    blocks.push_back(block);
  }
  for (const Block& block : blocks) {
    for (std::size_t at = block.first; at < spots.size(); ++at)
      spots[at]->y = block.sum / block.count + offsets[at];
  }
}

void sort_and_pack(std::vector<Spot1D*>& spots) {
  std::stable_sort(spots.begin(), spots.end(),
                   [](const Spot1D* one, const Spot1D* other) { return one->wanted < other->wanted; });
  pack_spots(spots);
}

// Appends an S-curve that starts and ends along the flow, and stays between the two points.
void curve_to(std::vector<LayoutPoint>& points, LayoutPoint to) {
  const LayoutPoint from = points.back();
  for (int at = 1; at < kCurveSegments && std::abs(to.y - from.y) > 0.1F; ++at) {
    const float t = static_cast<float>(at) / kCurveSegments, rest = 1 - t;
    points.push_back({from.x + (to.x - from.x) * (1.5F * rest * t + t * t * t),
                      from.y + (to.y - from.y) * t * t * (3 - 2 * t)});
  }
  points.push_back(to);
}

LayoutPoint mirrored(LayoutPoint point) { return {point.y, point.x}; }

class Layering {
 public:
  Layering(const BoardGraph& graph, Flow flow) : graph_(graph), flow_(flow) {
    const std::vector<std::size_t> ranks = flow == Flow::stacked ? stacked_ranks(graph) : flow_ranks(graph);
    for (std::size_t card = 0; card < ranks.size(); ++card) {
      const LayoutPoint size = oriented(graph.cards[card].size);
      const float half = (size.y + kBetweenCards) / 2;
      nodes_.push_back({{half, half}, ranks[card], size});
      columns_.resize(std::max(columns_.size(), ranks[card] + 1));
    }
    for (std::size_t arrow = 0; arrow < graph.arrows.size(); ++arrow) add_hops(arrow);
  }

  BoardLayout lay_out(float length) {
    flow_ == Flow::stacked ? stack_nodes() : place_nodes();
    for (std::size_t node = 0; node < nodes_.size(); ++node) {
      place_ports(node, true);
      place_ports(node, false);
    }
    for (std::size_t rank = 0; rank < columns_.size(); ++rank) place_runs(rank);
    place_columns(length);
    BoardLayout layout;
    for (std::size_t card = 0; card < graph_.cards.size(); ++card)
      layout.cards.push_back(box_of(nodes_[card]));
    for (std::size_t arrow = 0; arrow < graph_.arrows.size(); ++arrow)
      layout.routes.push_back(route_of(arrow));
    return layout;
  }

 private:
  // A card, or the lane of a link that passes its rank.
  struct Vertex {
    Spot1D spot;
    std::size_t rank = 0;
    LayoutPoint size{};
  };
  // The piece of a link between two ranks: a bend, a straight run that may have the label, and another bend.
  struct Hop {
    std::size_t arrow = 0, left = 0, right = 0;
    bool has_label = false;
    float leaves = 0, arrives = 0;
    Spot1D run{kLaneClearance, kLaneClearance};
  };
  // A rank, and the gap after it.
  struct Column {
    float x = 0, width = 0, first_bend = kLeastBend, run = 0, second_bend = kLeastBend;
  };

  [[nodiscard]] LayoutPoint oriented(LayoutPoint size) const {
    return flow_ == Flow::rightward ? size : mirrored(size);
  }

  [[nodiscard]] bool is_lane(std::size_t node) const { return node >= graph_.cards.size(); }
  [[nodiscard]] bool bypasses(const Hop& hop) const {
    return flow_ == Flow::stacked && (is_lane(hop.left) || is_lane(hop.right));
  }
  // A label is above a rightward link and right of a downward one, except where that would widen a stack.
  [[nodiscard]] bool has_label_before(const Hop& hop) const {
    return flow_ == Flow::rightward || bypasses(hop);
  }

  void add_hops(std::size_t arrow) {
    std::size_t left = graph_.arrows[arrow].from, last = graph_.arrows[arrow].to;
    assert(nodes_[left].rank != nodes_[last].rank);
    if (nodes_[left].rank > nodes_[last].rank) std::swap(left, last);
    for (bool is_first = true; left != last; is_first = false) {
      const std::size_t rank = nodes_[left].rank + 1,
                        right = rank == nodes_[last].rank ? last : nodes_.size();
      if (right != last) nodes_.push_back({{kLaneClearance, kLaneClearance}, rank});
      hops_.push_back({arrow, left, right, is_first});
      left = right;
    }
  }

  // The mean position of the node's neighbors on one side, or its own if it has none.
  [[nodiscard]] float pull_on(std::size_t node, bool from_left) const {
    float sum = 0, count = 0;
    for (const Hop& hop : hops_) {
      if ((from_left ? hop.right : hop.left) != node) continue;
      sum += nodes_[from_left ? hop.left : hop.right].spot.y;
      ++count;
    }
    return count > 0 ? sum / count : nodes_[node].spot.y;
  }

  // Sweeps to and fro, and moves each node towards its neighbors. That straightens and untangles the links.
  void place_nodes() {
    for (int sweep = 0; sweep <= kSweeps; ++sweep) {
      const bool forwards = sweep % 2 == 0;
      for (std::size_t step = 0; step < columns_.size(); ++step) {
        std::vector<Spot1D*> spots;
        for (std::size_t node = 0; node < nodes_.size(); ++node) {
          if (nodes_[node].rank != (forwards ? step : columns_.size() - 1 - step)) continue;
          nodes_[node].spot.wanted = pull_on(node, forwards);
          spots.push_back(&nodes_[node].spot);
        }
        sort_and_pack(spots);
      }
    }
  }

  // Aligns the cards at their left edges, and puts the lanes on their right.
  void stack_nodes() {
    std::vector<float> edges(columns_.size());
    for (std::size_t node = 0; node < nodes_.size(); ++node) {
      Vertex& each = nodes_[node];
      each.spot.y = is_lane(node) ? edges[each.rank] + 2 * kLaneClearance : each.size.y / 2;
      edges[each.rank] = each.spot.y + each.size.y / 2;
    }
  }

  // Spreads the links over one edge of a card, in the order of their other ends.
  void place_ports(std::size_t node, bool leaving) {
    std::vector<Hop*> hops;
    for (Hop& hop : hops_) {
      if ((leaving ? hop.left : hop.right) == node) hops.push_back(&hop);
    }
    const auto other_end = [&](const Hop* hop) { return nodes_[leaving ? hop->right : hop->left].spot.y; };
    std::stable_sort(hops.begin(), hops.end(),
                     [&](const Hop* one, const Hop* other) { return other_end(one) < other_end(other); });
    const bool is_stacked = flow_ == Flow::stacked;
    const auto count = static_cast<float>(hops.size());
    const float edge = nodes_[node].size.y, middle = nodes_[node].spot.y;
    const float pitch = std::min(is_stacked ? kStackedPort : kPortPitch, edge / (count + 1));
    // A stack has its ports at the corners, and so keeps the middle free for the caller.
    const float spare = edge - pitch * (count + 1);
    float y = middle - edge / 2;
    for (Hop* hop : hops) {
      y += pitch;
      (leaving ? hop->leaves : hop->arrives) = y + (!is_stacked ? spare / 2 : bypasses(*hop) ? spare : 0);
    }
  }

  // A label stands at the end of its link that has fewer neighbors, so that most links bend only once.
  void place_runs(std::size_t rank) {
    Column& column = columns_[rank];
    std::vector<Spot1D*> runs;
    for (Hop& hop : hops_) {
      if (nodes_[hop.left].rank != rank) continue;
      const auto with_same = [&](std::size_t Hop::*end) {
        return std::count_if(hops_.begin(), hops_.end(),
                             [&](const Hop& each) { return each.*end == hop.*end; });
      };
      const bool stays = bypasses(hop) || with_same(&Hop::left) < with_same(&Hop::right);
      hop.run.wanted = stays ? hop.leaves : hop.arrives;
      runs.push_back(&hop.run);
      if (!hop.has_label) continue;
      const LayoutPoint label = oriented(graph_.arrows[hop.arrow].label);
      (has_label_before(hop) ? hop.run.before : hop.run.after) += kLabelOffset + label.y;
      column.run = std::max(column.run, label.x);
    }
    sort_and_pack(runs);
    const auto bend = [](float height) { return std::min(kMostBend, kLeastBend + std::abs(height) / 2); };
    for (const Hop& hop : hops_) {
      if (nodes_[hop.left].rank != rank) continue;
      column.first_bend = std::max(column.first_bend, bend(hop.run.y - hop.leaves));
      column.second_bend = std::max(column.second_bend, bend(hop.run.y - hop.arrives));
    }
  }

  void place_columns(float length) {
    for (const Vertex& node : nodes_)
      columns_[node.rank].width = std::max(columns_[node.rank].width, node.size.x);
    float spare = length + 2 * kLeastBend;  // the last rank has no gap
    for (const Column& each : columns_) spare -= each.width + each.first_bend + each.run + each.second_bend;
    const float gaps = std::max(1.0F, static_cast<float>(columns_.size()) - 1);
    const float stretch = std::clamp(spare / gaps, 0.0F, kMostStretch);
    float x = 0;
    for (Column& column : columns_) {
      column.x = x;
      column.first_bend += stretch / 2;
      column.second_bend += stretch / 2;
      x += column.width + column.first_bend + column.run + column.second_bend;
    }
  }

  [[nodiscard]] LayoutBox box_of(const Vertex& node) const {
    const float x = columns_[node.rank].x + (columns_[node.rank].width - node.size.x) / 2;
    return {{x, node.spot.y - node.size.y / 2}, {x + node.size.x, node.spot.y + node.size.y / 2}};
  }

  [[nodiscard]] LinkRoute route_of(std::size_t arrow) const {
    LinkRoute route;
    for (const Hop& hop : hops_) {
      if (hop.arrow != arrow) continue;
      const Column& column = columns_[nodes_[hop.left].rank];
      const float run = column.x + column.width + column.first_bend;
      if (hop.has_label) {
        const LayoutPoint size = oriented(graph_.arrows[arrow].label);
        const LayoutPoint corner{run + (column.run - size.x) / 2,
                                 hop.run.y + (has_label_before(hop) ? -kLabelOffset - size.y : kLabelOffset)};
        route.label = {corner, {corner.x + size.x, corner.y + size.y}};
        route.points.push_back({box_of(nodes_[hop.left]).to.x, hop.leaves});
      }
      route.points.push_back({column.x + column.width, hop.leaves});
      curve_to(route.points, {run, hop.run.y});
      route.points.push_back({run + column.run, hop.run.y});
      curve_to(route.points, {run + column.run + column.second_bend, hop.arrives});
      route.points.push_back({box_of(nodes_[hop.right]).from.x, hop.arrives});
    }
    const auto is_same = [](LayoutPoint one, LayoutPoint other) {
      return std::abs(one.x - other.x) + std::abs(one.y - other.y) < 0.05F;
    };
    route.points.erase(std::unique(route.points.begin(), route.points.end(), is_same), route.points.end());
    if (nodes_[graph_.arrows[arrow].from].rank > nodes_[graph_.arrows[arrow].to].rank)
      std::reverse(route.points.begin(), route.points.end());
    return route;
  }

  const BoardGraph& graph_;
  Flow flow_;
  std::vector<Vertex> nodes_;  // the cards come first
  std::vector<Hop> hops_;      // those of one arrow are adjacent, from left to right
  std::vector<Column> columns_;
};

template <class Visit>
void for_each_point(BoardLayout& layout, const Visit& visit) {
  for (LayoutBox& card : layout.cards) visit(card.from), visit(card.to);
  for (LinkRoute& route : layout.routes) {
    visit(route.label.from), visit(route.label.to);
    for (LayoutPoint& point : route.points) visit(point);
  }
}

float distance_between(LayoutPoint one, LayoutPoint other) {
  return std::sqrt((one.x - other.x) * (one.x - other.x) + (one.y - other.y) * (one.y - other.y));
}

}  // namespace

LayoutPoint LinkRoute::at(float share) const {
  float left = 0;
  for (std::size_t at = 1; at < points.size(); ++at) left += distance_between(points[at - 1], points[at]);
  left *= std::clamp(share, 0.0F, 1.0F);
  for (std::size_t at = 1; at < points.size(); ++at) {
    const LayoutPoint from = points[at - 1], to = points[at];
    const float length = distance_between(from, to);
    if (left < length)
      return {from.x + (to.x - from.x) * left / length, from.y + (to.y - from.y) * left / length};
    left -= length;
  }
  return points.back();
}

BoardLayout lay_out_board(const BoardGraph& graph, Flow flow, float length) {
  if (graph.cards.empty()) return {};
  BoardLayout layout = Layering(graph, flow).lay_out(length);
  float top = layout.cards.front().from.y;
  for_each_point(layout, [&](LayoutPoint& point) { top = std::min(top, point.y); });
  for_each_point(layout, [&](LayoutPoint& point) {
    point.y -= top;
    if (flow != Flow::rightward) point = mirrored(point);
    layout.size = {std::max(layout.size.x, point.x), std::max(layout.size.y, point.y)};
  });
  return layout;
}

}  // namespace ackboard
