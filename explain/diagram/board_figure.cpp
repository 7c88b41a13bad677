// Lays out a board from left to right, with one icon for all replicas of a part.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "explain/diagram/figure.hpp"
#include "explain/playback/ranks.hpp"
#include "io/text/quoted_text.hpp"

namespace ackboard {
namespace {

using PartCenters = std::map<std::string, FigurePoint>;  // by Part::drafted

void add_board_arrows(const Board& board, const PartCenters& centers, Figure& figure) {
  std::set<std::pair<std::string, std::string>> arrows;
  const auto name = [&](PartId part) { return board.parts[index(part)].drafted; };
  for (const Link& link : board.links) arrows.emplace(name(link.from), name(link.to));
  for (const Part& part : board.parts) {
    if (part.notifies != kNoPart) arrows.emplace(part.drafted, name(part.notifies));
  }
  for (const auto& [sender, receiver] : arrows) {
    FigurePoint from = centers.at(sender), to = centers.at(receiver);
    const int side = to.x < from.x ? -kIconSide : kIconSide;
    to.x += to.x == from.x ? side : -side;
    from.x += side;
    figure.add(FigureShape::Kind::line, Tone::soft, from, to);
    figure.add_arrow_head(Tone::soft, from, to);
  }
}

}  // namespace

Figure board_figure(const Board& board, std::span<const Sequence> failures, int width) {
  constexpr int kLeastColumnWidth = 80, kHalfBox = 18;
  const std::vector<std::size_t> ranks = ranks_of(board);
  std::vector<int> bottoms(*std::max_element(ranks.begin(), ranks.end()) + 1);
  const int columns = static_cast<int>(bottoms.size()), step = std::max(kLeastColumnWidth, width / columns);
  Figure parts;
  PartCenters centers;
  for (std::size_t at = 0; at < ranks.size(); ++at) {
    const Part& part = board.parts[at];
    const int x = static_cast<int>(ranks[at]) * step + step / 2, y = bottoms[ranks[at]] + kHalfBox + 2;
    if (!centers.emplace(part.drafted, FigurePoint{x, y}).second) continue;
    const auto replicas = std::count_if(board.parts.begin(), board.parts.end(),
                                        [&](const Part& each) { return each.drafted == part.drafted; });
    const bool is_damaged = std::any_of(failures.begin(), failures.end(), [&](const Sequence& each) {
      return each.has_damage_at(part.drafted);
    });
    const TextBlock name((is_damaged ? "✗ " : "") + printable(part.drafted) +
                             (replicas > 1 ? " ×" + std::to_string(replicas) : ""),
                         step * 9 / 10);
    parts.add(FigureShape::Kind::box, is_damaged ? Tone::damage : Tone::rule, {x - kHalfBox, y - kHalfBox},
              {x + kHalfBox, y + kHalfBox});
    parts.add_icon(part.kind->name, is_damaged ? Tone::damage : Tone::icon, {x, y});
    parts.add_text(FigureShape::Kind::bold_text, is_damaged ? Tone::damage : Tone::ink, {x, y + kHalfBox + 3},
                   name);
    bottoms[ranks[at]] = y + kHalfBox + name.height() + 10;
  }
  Figure figure{columns * step, *std::max_element(bottoms.begin(), bottoms.end())};
  add_board_arrows(board, centers, figure);
  figure.shapes.insert(figure.shapes.end(), parts.shapes.begin(), parts.shapes.end());
  return figure;
}

}  // namespace ackboard
