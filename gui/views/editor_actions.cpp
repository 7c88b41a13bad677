// The editor's actions that more than one button or key can start.
#include "gui/logic/board_edit.hpp"
#include "gui/views/drawers.hpp"
#include "gui/views/player.hpp"
#include "io/document/node_edit.hpp"

namespace ackboard {

void start_editing(Player& player, std::string_view text) {
  Node document = parse_document(text).root.value_or(Node{});
  set_member(document, "$schema", {});  // its relative path is valid only in the repository
  player.leave_for([&player, copy = document_text(document)] { player.open_text(copy, {}); });
}

void add_link(Player& player, const LinkOffer& offer) {
  if (!offer.refusal.empty()) return player.tell(offer.refusal, true);
  player.notice.reset();
  player.session.change_variant(with_link(player.session.scenario(), offer.from, offer.to),
                                say("link {1} to {2}", {offer.from, offer.to}));
}

void remove_part(Player& player, const std::string& part) {
  if (player.kind_of(part) == nullptr || player.levels.level() != nullptr) return;
  player.editor.open_link.reset();
  player.drawer = Drawer::none;
  player.session.change_variant(without_part(player.session.scenario(), part), say("without {1}", {part}));
  player.tell(say("Removed {1}, with its links and faults. Undo restores it.", {part}));
}

}  // namespace ackboard
