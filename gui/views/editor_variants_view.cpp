// The editor's page for the scenario's name and its variants.
#include "gui/logic/variant_edit.hpp"
#include "gui/logic/variant_labels.hpp"
#include "gui/views/drawers.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/player.hpp"
#include "io/document/node_edit.hpp"

namespace ackboard {
namespace {

void draw_variant_row(Player& player, const Node& document, const Member& variant) {
  Ui& ui = player.ui;
  Session& session = player.session;
  const std::string in_hand = session.variant();
  const float width = width_beside_remove_button(ui);
  ImGui::PushID(variant.name.c_str());
  if (button(ui, in_lines(ui.fonts.bold, variant_label(document, variant.name), width - ui.px(24)).c_str(),
             variant.name == in_hand ? ButtonLook::accent : ButtonLook::plain, nullptr,
             "variant " + variant.name, {width, 0}))
    session.take_in_hand(variant.name);
  if (remove_button(ui, "remove variant " + variant.name)) {
    session.change(without_variant(document, variant.name), say("without {1}", {variant.name}));
    session.take_in_hand(in_hand);
  }
  ImGui::PopID();
}

void draw_variant_in_hand(Player& player, const Node& document, const Member& variant) {
  Ui& ui = player.ui;
  Session& session = player.session;
  heading(ui, "Name of this variant");
  ImGui::PushID(variant.name.c_str());
  text_field(ui, "variant name", variant.name, -1, [&player, old = variant.name](const std::string& name) {
    const Node& file = player.session.edits().document();
    if (name.empty() || node_at(file, "variants").find(name) != nullptr)
      return player.tell("Each variant needs a name of its own.", true);
    player.session.change(with_variant_renamed(file, old, name), say("rename {1} to {2}", {old, name}));
  });
  ImGui::PopID();
  const Node& expect = node_at(variant.value, "expect");
  const bool fails = expect.kind == Node::Kind::object || expect.text == "fail";
  if (switch_field(ui, say("Expected to fail"), "Expected to fail", fails))
    session.change(with_expected_failure(document, variant.name, !fails), say("Expected to fail"));
  if (button(ui, "Keep only this variant"))
    session.change(with_only_variant(document, variant.name), say("Keep only this variant"));
}

}  // namespace

void draw_editor_variants(Player& player) {
  Ui& ui = player.ui;
  Session& session = player.session;
  const Node document = session.edits().document();  // a copy, because a change replaces it
  heading(ui, "Name of the scenario");
  text_field(ui, "scenario name", session.name(), -1, [&session](const std::string& name) {
    if (name.empty()) return;
    Node renamed = session.edits().document();
    set_member(renamed, "name", string_node(name));
    session.change(std::move(renamed), say("rename {1} to {2}", {session.name(), name}));
  });
  heading(ui, "Variants");
  wrapped(ui.theme.faint, ui.fonts.small,
          "A variant is a version of the board to compare with the others. You edit the selected one. All "
          "variants share the goals and the names of the parts.");
  const SharedList<Member>& variants = node_at(document, "variants").members;
  for (const Member& variant : variants) draw_variant_row(player, document, variant);
  if (button(ui, "+ Add a variant")) {
    session.change(with_variant_copied(document, session.variant()), say("a new variant"));
    session.take_in_hand(session.variants().size() - 1);
  }
  for (const Member& variant : variants) {
    if (variant.name == session.variant()) draw_variant_in_hand(player, document, variant);
  }
}

}  // namespace ackboard
