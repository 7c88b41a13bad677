// A compiled board as its file states it: all replicas of a part are one part, and so are their links. Two
// opposite links with one protocol are one arrow.
#pragma once

#include <string>
#include <vector>

#include "explain/layout/board_layout.hpp"
#include "sim/board.hpp"

namespace ackboard {

struct DraftedBoard {
  explicit DraftedBoard(const Board& board);

  BoardGraph graph;                 // its sizes are left to the caller
  std::vector<PartId> parts;        // the first replica of each card
  std::vector<std::string> labels;  // of each arrow: its protocol, or "events" from a provider
  std::vector<std::size_t> card_of_part, arrow_of_link;  // for each part and link of the compiled board
  std::vector<bool> is_reversed_link;                    // it runs against its two-way arrow
};

// The usual spelling of a protocol: "HTTP/1.1", "in process".
std::string protocol_words(const ProtocolKind& protocol);

}  // namespace ackboard
