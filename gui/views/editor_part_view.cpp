// The editor's page for the selected part: its name, problems, settings, links and handler.
#include "gui/logic/board_edit.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/views/board_view.hpp"
#include "gui/views/drawers.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/message_menu.hpp"
#include "gui/views/player.hpp"
#include "io/document/node_edit.hpp"
#include "io/scenario/board_reader.hpp"
#include "io/scenario/stated_links.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {
namespace {

void rename_part(Player& player, const std::string& part, const std::string& name) {
  const Node& document = player.session.edits().document();
  if (const auto checked = check_part_name(document, name); !checked)
    return player.tell(checked.error(), true);
  if (player.selection.part == part || player.selection.part.empty()) player.selection.part = name;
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
    draw_param(player, field, [&player, at, name = spec.name](Node value) {
      player.session.change_variant(with_link_value(player.session.scenario(), at, name, std::move(value)),
                                    with_words(name));
    });
  }
  ImGui::EndTable();
}

void draw_part_link(Player& player, const Node& link, std::size_t at) {
  Ui& ui = player.ui;
  const std::string from = text_at(link, "from"), to = text_at(link, "to"), name = from + "->" + to;
  const bool is_open = player.editor.open_link == at;
  const float width = width_beside_remove_button(ui);
  const std::string label =
      in_lines(ui.fonts.bold, from + " → " + to + " · " + text_at(link, "protocol"), width - ui.px(24));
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
  const std::vector<StatedLink> pairs = stated_links(player.session.seen());
  for (std::size_t at = 0; at < pairs.size(); ++at) {
    const StatedLink& pair = pairs[at];
    if (pair.from == part || pair.to == part)
      draw_part_link(player, link_of_pair(links[pair.at], pair.from, pair.to), at);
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
    const char* label =
        which == Switch::id_check ? later("Deduplicate in a transaction") : later("Send idempotency keys");
    const bool is_plain = state == SwitchState::on || state == SwitchState::off;
    if (switch_field(player.ui, is_plain ? say(label) : position_words(which, state), label, is_on(state)))
      player.session.flip(which, part);
  }
  const bool is_service = has_named_handlers(player.session.seen(), part);
  if (is_service) draw_handler_choice(player, part);
  draw_handler(player);
  wrapped(player.ui.theme.faint, player.ui.fonts.small,
          "Select a step to set its key, destination and conditions.");
  if (!is_service) draw_handler_choice(player, part);
}

void draw_part_tabs(Player& player, const std::string& part, bool has_handler) {
  const PartTab shown =
      player.editor.tab == PartTab::handler && !has_handler ? PartTab::settings : player.editor.tab;
  const auto tab = [&](PartTab which, const char* label, const char* widget) {
    if (which != PartTab::settings) ImGui::SameLine();
    if (toggle(player.ui, label, shown == which, nullptr, widget)) player.editor.tab = which;
  };
  tab(PartTab::settings, later("Settings"), "tab settings");
  tab(PartTab::links, later("Links"), "tab links");
  if (has_handler) tab(PartTab::handler, later("Handler"), "tab handler");
  if (shown != PartTab::settings)
    return (shown == PartTab::links ? draw_part_links : draw_part_handler)(player, part);
  ImGui::PushID(part.c_str());
  if (begin_params()) {
    name_row(player.ui, "part name", part,
             [&player, part](const std::string& name) { rename_part(player, part, name); });
    ImGui::EndTable();
  }
  ImGui::PopID();
  draw_part_settings(player, part);
}

// Its kind, its price and its counts at this moment.
std::string facts_of_part(Player& player, const SketchPart& part) {
  std::string facts = with_words(part.kind->name);
  if (part.micro_usd > 0)
    facts += " · " + say("{1} a month", {rounded_text(Quantity::money, part.micro_usd)});
  if (!player.can_run()) return facts;
  for (const CountLine& line : count_lines(player, 0, part.name)) facts.append(" · ") += line.words;
  return facts;
}

}  // namespace

void draw_editor_part(Player& player) {
  Ui& ui = player.ui;
  const std::size_t at = player.sketch(0).index_of(player.part_in_hand());
  if (at == player.sketch(0).parts.size())
    return wrapped(ui.theme.faint, ui.fonts.body, "Select a part on the board to rename, size or link it.");
  const SketchPart part = player.sketch(0).parts[at];  // a copy, because a change replaces the sketch
  wrapped(ui.theme.faint, ui.fonts.small, facts_of_part(player, part));
  if (ImGui::IsItemHovered()) tooltip(ui, part.kind->meaning);
  for (const std::string& problem : part.problems) wrapped(ui.theme.warning, ui.fonts.small, "! " + problem);
  const bool is_free = player.levels.level() == nullptr, crashes = part.kind->can_crash && player.can_run();
  if (is_free) {
    draw_part_tabs(player, part.name, part.role == Role::consumer);
  } else {
    draw_level_params(player);
    draw_handler(player);
  }
  if (crashes && button(ui, "Crash it now", ButtonLook::link,
                        later("The crash becomes a fault of the scenario (K)."), "crash " + part.name))
    player.after_frame([name = part.name](Player& each) { crash_now(each, name); });
  if (is_free && flowing_button(ui, say("Remove"), "remove part", !crashes, ButtonLook::link))
    player.after_frame([name = part.name](Player& each) { remove_part(each, name); });
}

}  // namespace ackboard
