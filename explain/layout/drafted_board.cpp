#include "explain/layout/drafted_board.hpp"

#include <map>
#include <utility>

#include "io/text/quoted_text.hpp"

namespace ackboard {

DraftedBoard::DraftedBoard(const Board& board) {
  // A first replica comes before the others.
  for (std::size_t at = 0; at < board.parts.size(); ++at) {
    const Part& part = board.parts[at];
    card_of_part.push_back(part.first_replica == at ? parts.size() : card_of_part[part.first_replica]);
    if (part.first_replica != at) continue;
    parts.push_back(PartId{part.first_replica});
    graph.cards.push_back({part.role, {}});
  }
  const auto add_arrow = [&](PartId from, PartId to, std::string label) {
    graph.arrows.push_back({card_of_part[index(from)], card_of_part[index(to)], {}});
    labels.push_back(std::move(label));
  };
  for (std::size_t at = 0; at < board.links.size(); ++at) {
    const Link& link = board.links[at];
    const auto is_opposite = [&link](const Link& each) {
      return each.from == link.to && each.to == link.from && each.protocol == link.protocol;
    };
    const auto opposite =
        static_cast<std::size_t>(std::ranges::find_if(board.links, is_opposite) - board.links.begin());
    if (link.first_replica != at) {
      arrow_of_link.push_back(arrow_of_link[link.first_replica]);
      is_reversed_link.push_back(is_reversed_link[link.first_replica]);
      continue;
    }
    is_reversed_link.push_back(opposite < at);
    arrow_of_link.push_back(opposite < at ? arrow_of_link[opposite] : labels.size());
    if (opposite < at) {
      graph.arrows[arrow_of_link.back()].is_two_way = true;
    } else {
      add_arrow(link.from, link.to, protocol_words(*link.protocol));
    }
  }
  for (const PartId part : parts) {
    const PartId notified = board.parts[index(part)].notifies;
    if (notified != kNoPart) add_arrow(part, notified, "events");
  }
}

std::string protocol_words(const ProtocolKind& protocol) {
  static const std::map<std::string_view, std::string_view> kWords{
      {"amqp", "AMQP"}, {"http1", "HTTP/1.1"}, {"http2", "HTTP/2"}, {"sql", "SQL"},
      {"sqs", "SQS"},   {"kafka", "Kafka"},    {"resp", "RESP"}};
  const auto found = kWords.find(protocol.name);
  return name_as_words(found != kWords.end() ? found->second : protocol.name);
}

}  // namespace ackboard
