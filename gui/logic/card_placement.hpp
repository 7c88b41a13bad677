// Where a card lands in a level's handler.
#pragma once

#include <optional>

#include "gui/logic/session.hpp"

namespace ackboard {

struct PlacedCard {
  Node handler;
  std::size_t place = 0;
};

// Puts the card before that place, and removes the step that it replaces.
PlacedCard with_card_dropped(const Node& handler, const Node& card, std::size_t before);

// A clicked card replaces its kind, or else follows the selected step, or else comes last before the ack.
// `begin` and `commit` wrap the work. If the handler could not run that way, the card takes the nearest place
// where it can.
PlacedCard with_card_clicked(const Session& session, const Node& card, std::optional<std::size_t> selected);

}  // namespace ackboard
