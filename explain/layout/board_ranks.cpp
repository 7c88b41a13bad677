// The first step of the layout: the order in which work reaches the parts.
#include <algorithm>
#include <tuple>
#include <utility>

#include "explain/layout/board_layout.hpp"

namespace ackboard {
namespace {

using Successors = std::vector<std::vector<std::size_t>>;

// A part without links stands where its kind usually does.
std::size_t usual_rank(Role role) {
  switch (role) {
    case Role::publisher:
    case Role::scheduler:
      return 0;
    case Role::broker:
      return 1;
    case Role::consumer:
      return 2;
    case Role::relay:
      return 4;
    default:
      return 3;
  }
}

Successors successors_of(const BoardGraph& graph) {
  Successors next(graph.cards.size());
  for (const BoardGraph::Arrow& arrow : graph.arrows) {
    // A relay opens the link to its database, but the work comes from there.
    const bool polls =
        graph.cards[arrow.from].role == Role::relay && graph.cards[arrow.to].role == Role::store;
    next[polls ? arrow.to : arrow.from].push_back(polls ? arrow.from : arrow.to);
    if (arrow.is_two_way) next[arrow.to].push_back(arrow.from);
  }
  return next;
}

// The reverse postorder of a depth-first search. Only a link that closes a cycle points backwards in it.
std::vector<std::size_t> in_order_of_work(const BoardGraph& graph, const Successors& next) {
  std::vector<std::size_t> starts, order;
  for (std::size_t card = 0; card < graph.cards.size(); ++card) starts.push_back(card);
  std::stable_sort(starts.begin(), starts.end(), [&](std::size_t one, std::size_t other) {
    return usual_rank(graph.cards[one].role) < usual_rank(graph.cards[other].role);
  });
  std::vector<bool> is_seen(graph.cards.size());
  const auto visit = [&](const auto& self, std::size_t card) -> void {
    if (is_seen[card]) return;
    is_seen[card] = true;
    for (const std::size_t each : next[card]) self(self, each);
    order.push_back(card);
  };
  for (const std::size_t card : starts) visit(visit, card);
  std::reverse(order.begin(), order.end());
  return order;
}

void close_gaps(std::vector<std::size_t>& ranks) {
  std::vector<std::size_t> used = ranks;
  std::sort(used.begin(), used.end());
  used.erase(std::unique(used.begin(), used.end()), used.end());
  for (std::size_t& rank : ranks)
    rank = static_cast<std::size_t>(std::lower_bound(used.begin(), used.end(), rank) - used.begin());
}

}  // namespace

std::vector<std::size_t> flow_ranks(const BoardGraph& graph) {
  const Successors next = successors_of(graph);
  const std::vector<std::size_t> order = in_order_of_work(graph, next);
  std::vector<std::size_t> place(order.size()), ranks;
  for (std::size_t at = 0; at < order.size(); ++at) place[order[at]] = at;
  for (const BoardGraph::Card& card : graph.cards) ranks.push_back(usual_rank(card.role));
  for (const std::size_t card : order) {
    for (const BoardGraph::Arrow& arrow : graph.arrows) {
      if (arrow.from != card && arrow.to != card) continue;
      const std::size_t other = arrow.from == card ? arrow.to : arrow.from;
      if (place[other] < place[card]) ranks[card] = std::max(ranks[card], ranks[other] + 1);
    }
  }
  close_gaps(ranks);
  return ranks;
}

std::vector<std::size_t> stacked_ranks(const BoardGraph& graph) {
  const Successors next = successors_of(graph);
  std::vector<bool> is_reached(graph.cards.size());
  const auto reach = [&](const auto& self, std::size_t card) -> void {
    if (is_reached[card]) return;
    is_reached[card] = true;
    for (const std::size_t each : next[card]) self(self, each);
  };
  for (std::size_t card = 0; card < graph.cards.size(); ++card) {
    if (graph.cards[card].role == Role::publisher) reach(reach, card);
  }
  std::vector<std::size_t> ranks = flow_ranks(graph);
  std::vector<std::tuple<bool, std::size_t, Role, std::size_t>> order;
  order.reserve(ranks.size());
  for (std::size_t card = 0; card < ranks.size(); ++card)
    order.emplace_back(!is_reached[card], ranks[card], graph.cards[card].role, card);
  std::sort(order.begin(), order.end());
  for (std::size_t at = 0; at < order.size(); ++at) ranks[std::get<3>(order[at])] = at;
  return ranks;
}

}  // namespace ackboard
