// The handler as a list of step cards: add, remove, move, with the mouse and with the keyboard.
#include <algorithm>
#include <string>
#include <vector>

#include "gui/logic/board_edit.hpp"
#include "gui/logic/handler_edit.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/logic/texts.hpp"
#include "gui/views/drawers.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/player.hpp"
#include "io/document/node_edit.hpp"
#include "io/scenario/stated_links.hpp"
#include "io/values/value_parts.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {
namespace {

// The `handler` or `on_giving_up` of a part, or of a member of its `handlers`.
struct EditedSteps {
  std::string part, handler;
  bool compensates = false;

  [[nodiscard]] std::string_view member() const { return compensates ? kGivingUpList : kHandlerList; }
  [[nodiscard]] std::string widget(const std::string& name) const {
    return compensates ? "compensation " + name : name;
  }
};

void change(Player& player, const EditedSteps& list, Node handler, std::string name) {
  player.change_steps(list.part, list.member(), std::move(handler), std::move(name), list.handler);
}

// The parts that the step's `to` can name. A publish through an outbox goes to a broker of the relay.
std::vector<std::string> destinations_of(const Player& player, const std::string& part,
                                         const StepKind& kind) {
  std::vector<std::string> linked;
  for (const StatedLink& link : stated_links(player.session.seen())) {
    const PartKind *from = player.kind_of(link.from), *to = player.kind_of(link.to);
    const bool is_relayed = kind.role == StepRole::publishes && from != nullptr && to != nullptr &&
                            from->role == Role::relay && to->role == Role::broker;
    if ((link.from == part || is_relayed) && !std::ranges::contains(linked, link.to))
      linked.push_back(link.to);
  }
  if (kind.runs_in_worker) linked.push_back(part);
  return linked;
}

std::string note_of_list(const Player& player, const EditedSteps& list) {
  return player.session.note_of(steps_path(player.session.seen(), list.part, list.member(), list.handler));
}

// Draws a field for everything that the step can state, such as its key, its destination and its conditions.
void draw_options(Player& player, const EditedSteps& list, const Node& handler, const Node& step,
                  std::size_t at) {
  const StepKind& kind = *find_step_kind(step_name(step));
  const std::vector<std::string> linked = destinations_of(player, list.part, kind);
  const std::vector<ParamSpec> specs = step_params(kind);
  for (const ParamSpec& spec : specs) {
    if (spec.name == "key" && !step_key(step).empty())
      wrapped(player.ui.theme.faint, player.ui.fonts.small, spec.meaning);
  }
  if (!begin_params()) return;
  for (const ParamSpec& spec : specs) {
    if (spec.name == "key") continue;
    const ParamField field{spec, std::string("option ").append(spec.name), node_at(step, spec.name),
                           spec.standard, linked};
    draw_param(player, field, [&player, list, handler, at, name = spec.name, &kind](const Node& value) {
      change(player, list,
             with_step_member(handler, at, name, value.kind == Node::Kind::null ? "" : document_text(value)),
             std::string(kind.name).append(": ").append(with_words(name)));
    });
  }
  ImGui::EndTable();
}

// The key and the options of a step. A click on the step opens them, except in a level.
void draw_keys(Player& player, const EditedSteps& list, const Node& handler, const Node& step,
               std::size_t at) {
  const ImVec2 screen = ImGui::GetIO().DisplaySize;
  const float width = std::min(player.ui.px(360), screen.x - player.ui.px(16));
  ImGui::SetNextWindowSizeConstraints({width, 0}, {width, screen.y * 0.8F});
  if (!ImGui::BeginPopup("keys")) return;
  const std::string now = step_key(step);
  const bool calls = find_step_kind(step_name(step))->role == StepRole::calls;
  if (!now.empty()) heading(player.ui, calls ? later("Idempotency key") : later("Deduplication key"));
  for (const std::string_view key : key_names().first(now.empty() ? 0 : key_names().size())) {
    if (key == "none" && !calls) continue;  // a record without one would remember nothing
    if (menu_item(player.ui, std::string(key), "key " + std::string(key), key == now))
      change(player, list, with_step_key(handler, at, key), say("{1} with key {2}", {step_name(step), key}));
  }
  draw_options(player, list, handler, step, at);
  if (button(player.ui, "Done")) ImGui::CloseCurrentPopup();
  scroll_by_dragging();
  ImGui::EndPopup();
}

// A step can be dragged onto another; that one makes room.
void drag(Player& player, const EditedSteps& list, const Node& handler, std::size_t at,
          const std::string& name) {
  if (ImGui::BeginDragDropSource()) {
    ImGui::SetDragDropPayload(list.widget("step").c_str(), &at, sizeof(at));
    text(player.ui.theme.text, player.ui.fonts.body, name);
    ImGui::EndDragDropSource();
  }
  if (!ImGui::BeginDragDropTarget()) return;
  if (const ImGuiPayload* payload = ImGui::AcceptDragDropPayload(list.widget("step").c_str())) {
    const auto from = *static_cast<const std::size_t*>(payload->Data);
    change(player, list, with_step_moved(handler, from, at), say("move a step"));
  }
  ImGui::EndDragDropTarget();
}

void draw_step(Player& player, const EditedSteps& list, const Node& handler, const std::vector<Node>& steps,
               std::size_t at) {
  Ui& ui = player.ui;
  const std::string name = step_name(steps[at]);
  const std::string place = std::to_string(at + 1);
  const StepKind* kind = find_step_kind(name);
  const float side = ImGui::GetFrameHeight();
  const float width = ImGui::GetContentRegionAvail().x - 3 * (side + ui.px(4));
  ImGui::PushID(static_cast<int>(at));
  ImGui::PushStyleVar(ImGuiStyleVar_ButtonTextAlign, ImVec2(0.0F, 0.5F));
  const std::string label = in_lines(ui.fonts.body, place + "  " + step_words(steps[at]), width - ui.px(24));
  std::string meaning = say(kind != nullptr ? kind->meaning : "");
  const bool has_options = player.levels.level() == nullptr && kind != nullptr;
  if (has_options) meaning += "\n" + say("Click it to set its options.");
  const bool clicked = button(ui, label.c_str(), ButtonLook::plain, meaning.c_str(),
                              list.widget("step " + place + " " + name), {width, 0});
  ImGui::PopStyleVar();
  const bool is_wanted = ui.focus_wanted == list.widget("step " + place);
  if (is_wanted) {
    ui.focus_wanted.clear();
    focus_item();
  }
  if (is_wanted || ImGui::IsItemFocused()) {  // also by a click, which shows no focus
    player.focused_step = at;
    player.focuses_compensation = list.compensates;
  }
  drag(player, list, handler, at, name);
  if (clicked && has_options) ImGui::OpenPopup("keys");
  if (has_options) draw_keys(player, list, handler, steps[at], at);
  const auto small = [&](const char* sign, const char* hint, const char* what) {
    ImGui::SameLine(0, ui.px(4));
    return button(ui, sign, ButtonLook::quiet, hint, list.widget(what + (" " + place)), {side, 0});
  };
  if (small("↑", later("Earlier"), "earlier") && at > 0)
    change(player, list, with_step_moved(handler, at, at - 1), say("{1} earlier", {name}));
  if (small("↓", later("Later"), "later"))
    change(player, list, with_step_moved(handler, at, at + 1), say("{1} later", {name}));
  if (small("✗", later("Take it out"), "remove"))
    change(player, list, without_step(handler, at), say("without {1}", {name}));
  ImGui::PopID();
}

void draw_addition(Player& player, const EditedSteps& list, const Node& handler, std::size_t end) {
  Ui& ui = player.ui;
  if (button(ui, "+ Add a step", ButtonLook::plain, nullptr, list.widget("+ Add a step")))
    ImGui::OpenPopup("steps");
  const bool has_presets = player.levels.level() == nullptr && !list.compensates;
  if (has_presets) ImGui::SameLine();
  if (has_presets && button(ui, "Presets")) ImGui::OpenPopup("presets");
  if (ImGui::BeginPopup("steps")) {
    for (const StepKind* kind : written_step_kinds()) {
      if (!player.may_use_step(list.part, kind->name) ||
          (list.compensates && kind->role == StepRole::acknowledges))
        continue;
      if (menu_item(ui, std::string(kind->name), "add " + std::string(kind->name))) {
        change(player, list, with_step(handler, end, string_node(kind->name)), say("with {1}", {kind->name}));
        ui.focus_wanted = list.widget("step " + std::to_string(end + 1));
      }
      if (ImGui::IsItemHovered()) tooltip(ui, kind->meaning);
    }
    ImGui::EndPopup();
  }
  if (!ImGui::BeginPopup("presets")) return;
  for (const HandlerPreset& preset : handler_presets()) {
    if (menu_item(ui, std::string(preset.name), "preset " + std::string(preset.name))) {
      change(player, list, string_node(preset.name), say("handler {1}", {preset.name}));
    }
    if (ImGui::IsItemHovered()) tooltip(ui, preset.meaning);
  }
  ImGui::EndPopup();
}

// A level changes the compensation on its stage, so it is only listed here.
void draw_compensation(Player& player, const EditedSteps& list) {
  const Node written = steps_in(player.session.seen(), list.part, kGivingUpList, list.handler);
  const std::vector<Node> steps = handler_steps(written);
  const bool is_free = player.levels.level() == nullptr;
  if (!is_free && steps.empty()) return;
  heading(player.ui, "On giving up");
  ImGui::PushID("compensation");
  for (std::size_t at = 0; at < steps.size(); ++at) {
    is_free ? draw_step(player, list, written, steps, at)
            : wrapped(player.ui.theme.faint, player.ui.fonts.body, step_words(steps[at]));
  }
  if (is_free) draw_addition(player, list, written, steps.size());
  ImGui::PopID();
  const std::string note = note_of_list(player, list);
  if (!note.empty()) wrapped(player.ui.theme.warning, player.ui.fonts.small, say("This list {1}.", {note}));
}

}  // namespace

void draw_handler(Player& player) {
  // A level shows its handler whatever card was clicked.
  const std::string part =
      player.levels.level() != nullptr ? player.session.consumer() : player.part_in_hand();
  const PartKind* kind = player.kind_of(part);
  if (kind == nullptr || kind->role != Role::consumer || is_called(player.session.seen(), part)) return;
  const EditedSteps list{part, player.levels.level() != nullptr ? "" : player.handler_in_hand()};
  const Node handler = handler_in(player.session.seen(), part, list.handler);
  const std::vector<Node> steps = handler_steps(handler);
  heading(player.ui, list.handler.empty() ? say("Handler of {1}", {part}) : say("Steps"));
  // Of a level with a switch the steps are not built by hand.
  const ChangeRule* rule = player.levels.rule(part, "handler");
  const bool allowed = player.levels.level() == nullptr || (rule != nullptr && rule->one_of.empty());
  player.focused_step.reset();
  for (std::size_t at = 0; at < steps.size(); ++at) {
    if (allowed) {
      draw_step(player, list, handler, steps, at);
    } else {
      text(player.ui.theme.faint, player.ui.fonts.body,
           std::to_string(at + 1) + "   " + step_name(steps[at]));
    }
  }
  if (allowed) draw_addition(player, list, handler, steps.size());
  const std::string note = note_of_list(player, list);
  if (!note.empty())
    wrapped(player.ui.theme.warning, player.ui.fonts.small, say("This handler {1}.", {note}));
  const std::span<const ParamSpec> specs = kind->params();
  if (std::any_of(specs.begin(), specs.end(),
                  [](const ParamSpec& spec) { return spec.name == kGivingUpList; }))
    draw_compensation(player, {part, list.handler, true});
}

}  // namespace ackboard
