#include "explain/layout/drafted_board.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "io/text/quoted_text.hpp"

namespace ackboard {

DraftedBoard::DraftedBoard(const Board& board) {
  for (std::size_t at = 0; at < board.parts.size(); ++at) {
    if (board.parts[at].first_replica != at) continue;
    parts.push_back(PartId{board.parts[at].first_replica});
    graph.cards.push_back({board.parts[at].role, {}});
  }
  const auto add_arrow = [&](PartId from, PartId to, std::string label) {
    const auto card_of = [&](PartId part) {
      const PartId first{board.parts[index(part)].first_replica};
      return static_cast<std::size_t>(std::find(parts.begin(), parts.end(), first) - parts.begin());
    };
    graph.arrows.push_back({card_of(from), card_of(to), {}});
    labels.push_back(std::move(label));
  };
  for (std::size_t at = 0; at < board.links.size(); ++at) {
    const Link& link = board.links[at];
    if (link.first_replica == at) add_arrow(link.from, link.to, protocol_words(*link.protocol));
  }
  for (const PartId part : parts) {
    const PartId notified = board.parts[index(part)].notifies;
    if (notified != kNoPart) add_arrow(part, notified, "events");
  }
}

std::string protocol_words(const ProtocolKind& protocol) {
  static const std::map<std::string_view, std::string_view> kWords{{"amqp", "AMQP"},    {"http1", "HTTP/1.1"},
                                                                   {"http2", "HTTP/2"}, {"sql", "SQL"},
                                                                   {"sqs", "SQS"},      {"resp", "RESP"}};
  const auto found = kWords.find(protocol.name);
  return name_as_words(found != kWords.end() ? found->second : protocol.name);
}

}  // namespace ackboard
