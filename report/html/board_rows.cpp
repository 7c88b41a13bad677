#include "report/html/board_rows.hpp"

#include <algorithm>
#include <tuple>

#include "explain/layout/drafted_board.hpp"
#include "io/text/quoted_text.hpp"

namespace ackboard {
namespace {

constexpr double kHeader = 33, kRow = 28, kSlip = 23, kCount = 19;
constexpr std::uint8_t kMostReplicaRows = 3;

double gap_above(const Link& link, bool is_wired) {
  if (!is_wired) return 26;
  return link.talk == Talk::consuming ? 52 : 32;
}

// Whether the part is a broker that only recoveries use, or a scheduler or consumer of such a broker.
bool only_recovers(const Board& board, PartId id) {
  const Part& part = board.parts[index(id)];
  if (part.role == Role::scheduler || part.role == Role::consumer)
    id = board.links[index(part.links.front())].server;
  return board.parts[index(id)].role == Role::broker &&
         std::all_of(board.queues.begin(), board.queues.end(),
                     [id](const BrokerQueue& queue) { return queue.broker != id || queue.is_for_recovery; });
}

// The order of the board's layout, except that the parts of a recovery come last.
std::vector<PartId> from_top_to_bottom(const Board& board) {
  const DraftedBoard drafted(board);
  const std::vector<std::size_t> ranks = flow_ranks(drafted.graph);
  std::vector<std::tuple<bool, std::size_t, bool, Role, PartId>> places;
  for (std::size_t card = 0; card < ranks.size(); ++card) {
    const Role role = drafted.graph.cards[card].role;
    places.emplace_back(only_recovers(board, drafted.parts[card]), ranks[card], role != Role::scheduler, role,
                        drafted.parts[card]);
  }
  std::sort(places.begin(), places.end());
  std::vector<PartId> order;
  order.reserve(places.size());
  for (const auto& place : places) order.push_back(std::get<PartId>(place));
  return order;
}

// Those among the first so many parts.
std::uint8_t replicas_of(const Board& board, PartId first, std::size_t parts) {
  return static_cast<std::uint8_t>(
      std::count_if(board.parts.begin(), board.parts.begin() + static_cast<std::ptrdiff_t>(parts),
                    [&](const Part& each) { return PartId{each.first_replica} == first; }));
}

}  // namespace

RowKey BoardRows::key_of(const Board& board, const Stay& stay) {
  const Part& part = board.parts[index(stay.part)];
  const auto key = [&](Shelf shelf, std::uint8_t which = 0) { return RowKey{part.drafted, shelf, which}; };
  switch (stay.stand) {
    case Stand::queued:
    case Stand::handed_out:
    case Stand::forgotten:
    case Stand::gone:
      return key(Shelf::queue, stay.which);
    case Stand::set_aside:
      return key(Shelf::set_aside);
    case Stand::waiting:
    case Stand::working: {
      const PartId first{part.first_replica};
      if (replicas_of(board, first, board.parts.size()) > kMostReplicaRows) return key(Shelf::work);
      return key(Shelf::work, replicas_of(board, first, index(stay.part)));
    }
    case Stand::noted:
      return key(Shelf::record);
    case Stand::known:
      return key(part.role == Role::called ? Shelf::effect : Shelf::record);
    case Stand::declined:
      return key(Shelf::declined);
    case Stand::selected:
      return key(Shelf::selected);
    case Stand::undone:
    case Stand::done:
      return key(Shelf::effect, stay.which);
    case Stand::told_failed:
      return key(Shelf::told_failed);
  }
  return {};
}

BoardRows::BoardRows(const Board& board, const std::map<RowKey, std::uint8_t>& used) : board_(board) {
  double y = 0;
  for (const PartId id : from_top_to_bottom(board)) {
    const Part& part = board.parts[index(id)];
    Band band;
    band.part = id;
    const auto notifier = std::find_if(board.parts.begin(), board.parts.end(),
                                       [id](const Part& each) { return each.notifies == id; });
    if (notifier != board.parts.end()) {
      band.protocol = "↓ an event for each charge at " + name_as_words(notifier->drafted);
      band.gap = 32;
    } else if (!bands_.empty() && !part.links.empty() && part.role != Role::scheduler &&
               (part.role != Role::publisher || board.schedulers.empty())) {
      // What a part is asked over, or what it takes its messages from.
      const auto above = std::find_if(board.links.begin(), board.links.end(), [&](const Link& link) {
        return link.to == id || PartId{board.parts[index(link.to)].first_replica} == id;
      });
      const Link& link = above != board.links.end() ? *above : board.links[index(part.links.front())];
      band.protocol = protocol_words(*link.protocol);
      const PartId other =
          link.to == id || PartId{board.parts[index(link.to)].first_replica} == id ? link.from : link.to;
      band.is_wired = PartId{board.parts[index(other)].first_replica} == bands_.back().part;
      band.gap = gap_above(link, band.is_wired);
    } else if (!bands_.empty()) {
      band.gap = 12;
    }
    y += band.gap;
    band.top = y;
    y += kHeader;
    for (auto row = used.lower_bound({part.drafted, Shelf{}, 0}); row != used.end(); ++row) {
      if (row->first.part != part.drafted) break;
      const bool is_effect = row->first.shelf == Shelf::effect;
      rows_[row->first] = is_effect ? y - 1 : y + 9;
      y += is_effect ? kSlip * row->second + kCount + 4 : kRow;
    }
    band.bottom = y;
    bands_.push_back(band);
  }
}

const Band& BoardRows::band_of(PartId part) const {
  const PartId first{board_.parts[index(part)].first_replica};
  return *std::find_if(bands_.begin(), bands_.end(), [&](const Band& band) { return band.part == first; });
}

double BoardRows::y_of(const RowKey& key, PartId part) const {
  const auto found = rows_.find(key);
  if (found != rows_.end()) return found->second;
  const Band& band = band_of(part);
  return (band.top + band.bottom) / 2;
}

}  // namespace ackboard
