// The editor's page for the selected part: its name, problems, settings, links and handler.
#include "gui/logic/board_edit.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/views/editor_view.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/player.hpp"
#include "gui/views/side_view.hpp"
#include "io/document/node_edit.hpp"
#include "io/scenario/board_reader.hpp"

namespace ackboard {
namespace {

void rename_part(Player& player, const std::string& part, const std::string& name) {
  const Node& document = player.session.edits().document();
  if (const std::string why = why_not_part_name(document, name); !why.empty()) return player.tell(why, true);
  player.selection.part = name;
  player.session.change(with_part_renamed(document, part, name), say("rename {1} to {2}", {part, name}));
}

void draw_part_settings(Player& player, const std::string& part) {
  bool& shows_all = player.editor.shows_all_settings;
  draw_param_table(player, part, shows_all ? ParamsShown::all : ParamsShown::common);
  if (toggle(player.ui, "All settings", shows_all)) shows_all = !shows_all;
}

void draw_link_settings(Player& player, const Node& link, std::size_t at) {
  if (!begin_params()) return;
  const std::any defaults = LinkDraft{};
  for (const ParamSpec& spec : link_params()) {
    if (spec.type == ParamType::part) continue;
    const ParamField field{spec, std::string("link ").append(spec.name), node_at(link, spec.name),
                           spec.get(defaults)};
    if (std::optional<Node> value = draw_param(player, field))
      player.session.change_variant(
          with_link_value(player.session.scenario(), at, spec.name, std::move(*value)),
          with_words(spec.name));
  }
  ImGui::EndTable();
}

void draw_part_link(Player& player, const Node& link, std::size_t at) {
  Ui& ui = player.ui;
  const std::string from = text_at(link, "from"), to = text_at(link, "to"), name = from + "->" + to;
  const bool is_open = player.editor.open_link == at;
  const float width = width_beside_remove_button(ui);
  const std::string label =
      shortened(ui.fonts.body, from + " → " + to + " · " + text_at(link, "protocol"), width - ui.px(16));
  ImGui::PushID(name.c_str());
  if (button(ui, label.c_str(), is_open ? ButtonLook::accent : ButtonLook::plain, nullptr, "link " + name,
             {width, 0}))
    player.editor.open_link = is_open ? std::nullopt : std::optional(at);
  if (ui.focus_wanted == name) {
    ui.focus_wanted.clear();
    focus_item();
  }
  if (remove_button(ui, "remove link " + name)) {
    player.editor.open_link.reset();
    player.session.change_variant(without_link(player.session.scenario(), at), say("without {1}", {name}));
  } else if (is_open) {
    draw_link_settings(player, link, at);
  }
  ImGui::PopID();
}

void draw_part_links(Player& player, const std::string& part) {
  const SharedList<Node> links = node_at(player.session.seen(), "links").items;
  for (std::size_t at = 0; at < links.size(); ++at) {
    if (text_at(links[at], "from") == part || text_at(links[at], "to") == part)
      draw_part_link(player, links[at], at);
  }
  heading(player.ui, "Add a link");
  bool is_first = true;
  for (const LinkOffer& offer : player.editor.offers(player.session, part)) {
    if (!offer.refusal.empty()) continue;
    const std::string label = ("+ " + offer.from).append(" → ").append(offer.to);
    const std::string name = (offer.from + "->").append(offer.to);
    if (flowing_button(player.ui, label, "add link " + name, is_first)) {
      add_link(player, offer);
      if (ImGui::GetIO().NavVisible) player.ui.focus_wanted = name;  // the button disappears
    }
    is_first = false;
  }
  if (is_first)
    wrapped(player.ui.theme.faint, player.ui.fonts.small, "No other part on this board can be linked to it.");
}

void draw_part_handler(Player& player, const std::string& part) {
  for (const Switch which : kSwitches) {
    const SwitchState state = switch_state(player.session.seen(), which, part);
    if (state == SwitchState::absent) continue;
    bool on = is_on(state);
    const char* label =
        which == Switch::id_check ? later("Deduplicate in a transaction") : later("Send idempotency keys");
    const bool is_plain = state == SwitchState::on || state == SwitchState::off;
    const std::string words = (is_plain ? say(label) : position_words(which, state)) + "###" + label;
    if (ImGui::Checkbox(words.c_str(), &on)) player.session.flip(which, part);
    player.ui.note(label);
  }
  draw_handler(player);
  wrapped(player.ui.theme.faint, player.ui.fonts.small,
          "Select a step to set its key, destination and conditions.");
}

}  // namespace

void draw_editor_part(Player& player) {
  Ui& ui = player.ui;
  const std::string part = player.part_in_hand();
  const Sketch& sketch = player.editor.sketch(player.session);
  const std::size_t at = sketch.index_of(part);
  if (at == sketch.parts.size())
    return wrapped(ui.theme.faint, ui.fonts.body, "Select a part on the board to rename, size or link it.");
  const PartKind& kind = *sketch.parts[at].kind;
  const float remove = ImGui::CalcTextSize(say("Remove").c_str()).x + 2 * ImGui::GetStyle().FramePadding.x;
  ImGui::PushID(part.c_str());
  const std::optional<std::string> name =
      text_field(ui, "part name", part, -remove - ImGui::GetStyle().ItemSpacing.x);
  ImGui::PopID();
  ImGui::SameLine();
  const bool removes = button(ui, "Remove", ButtonLook::plain, nullptr, "remove part");
  wrapped(ui.theme.faint, ui.fonts.small, kind.meaning);
  for (const std::string& problem : sketch.parts[at].problems)
    wrapped(ui.theme.warning, ui.fonts.small, "! " + problem);
  const bool has_handler = kind.role == Role::consumer && !is_called(player.session.seen(), part);
  const PartTab shown =
      player.editor.tab == PartTab::handler && !has_handler ? PartTab::settings : player.editor.tab;
  const auto tab = [&](PartTab which, const char* label, const char* widget) {
    if (which != PartTab::settings) ImGui::SameLine();
    if (toggle(ui, label, shown == which, nullptr, widget)) player.editor.tab = which;
  };
  tab(PartTab::settings, later("Settings"), "tab settings");
  tab(PartTab::links, later("Links"), "tab links");
  if (has_handler) tab(PartTab::handler, later("Handler"), "tab handler");
  (shown == PartTab::settings ? draw_part_settings
   : shown == PartTab::links  ? draw_part_links
                              : draw_part_handler)(player, part);
  if (name) rename_part(player, part, *name);
  if (removes) remove_part(player, player.part_in_hand());
}

}  // namespace ackboard
