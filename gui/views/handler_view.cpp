// The handler as a list of step cards: add, remove, move, with the mouse and with the keyboard.
#include <array>
#include <string>
#include <vector>

#include "gui/logic/handler_edit.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/logic/texts.hpp"
#include "gui/views/player.hpp"
#include "gui/views/side_view.hpp"
#include "io/document/patch.hpp"
#include "io/values/value_text.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {
namespace {

void change(Player& player, const std::string& part, Node handler, std::string name) {
  player.session.set_value({"board", part, "handler"}, std::move(handler), std::move(name));
}

// A list for each option that has choices, and a text field for each other one.
void draw_options(Player& player, const std::string& part, const Node& handler, const Node& step,
                  std::size_t at) {
  for (const ParamSpec& spec : find_step_kind(step_name(step))->options()) {
    const Node* written = step.find(spec.name);
    const Parsed<Value> read =
        read_value(spec, written != nullptr ? *written : value_node(spec, spec.standard));
    const std::string now = read ? value_text(spec, *read.value) : "", name(spec.name);
    const auto take = [&](const std::string& words) {
      const Parsed<Value> typed = read_value(spec, value_from_text(words));
      if (!typed && !words.empty()) return player.tell(name + ": " + typed.sentence, true);
      change(player, part, with_step_member(handler, at, name, words), name + " " + words);
    };
    std::array<char, 32> buffer{};
    now.copy(buffer.data(), buffer.size() - 1);
    bool is_on = now == "true";
    ImGui::SetNextItemWidth(player.ui.px(190));
    if (spec.type == ParamType::boolean) {
      if (ImGui::Checkbox(name.c_str(), &is_on)) take(is_on ? "true" : "");
    } else if (spec.choices.empty()) {
      if (ImGui::InputText(name.c_str(), buffer.data(), buffer.size(),
                           ImGuiInputTextFlags_EnterReturnsTrue | ImGuiInputTextFlags_AutoSelectAll))
        take(buffer.data());
    } else if (ImGui::BeginCombo(name.c_str(), now.c_str())) {
      for (const std::string_view choice : spec.choices) {
        if (ImGui::Selectable(std::string(choice).c_str(), choice == now)) take(std::string(choice));
        player.ui.note(name + " " + std::string(choice));
      }
      ImGui::EndCombo();
      continue;
    }
    player.ui.note("option " + name);
    if (ImGui::IsItemHovered()) tooltip(player.ui, spec.meaning);
  }
}

// The options and the key of a step. A click on the step opens them, except in a level.
void draw_keys(Player& player, const std::string& part, const Node& handler, const Node& step,
               std::size_t at) {
  if (!ImGui::BeginPopup("keys")) return;
  draw_options(player, part, handler, step, at);
  const std::string now = step_key(step);
  if (!now.empty()) heading(player.ui, say("Key of {1}", {step_name(step)}));
  for (const std::string_view key : key_names().first(now.empty() ? 0 : key_names().size())) {
    const bool calls = find_step_kind(step_name(step))->role == StepRole::calls;
    if (key == "none" && !calls) continue;  // a record without one would remember nothing
    if (ImGui::Selectable(std::string(key).c_str(), key == now))
      change(player, part, with_step_key(handler, at, key), say("{1} with key {2}", {step_name(step), key}));
    player.ui.note("key " + std::string(key));
  }
  ImGui::EndPopup();
}

constexpr const char* kDragged = "step";

// A step can be dragged onto another; that one makes room.
void drag(Player& player, const std::string& part, const Node& handler, std::size_t at,
          const std::string& name) {
  if (ImGui::BeginDragDropSource()) {
    ImGui::SetDragDropPayload(kDragged, &at, sizeof(at));
    text(player.ui.theme.text, player.ui.fonts.body, name);
    ImGui::EndDragDropSource();
  }
  if (!ImGui::BeginDragDropTarget()) return;
  if (const ImGuiPayload* payload = ImGui::AcceptDragDropPayload(kDragged)) {
    const auto from = *static_cast<const std::size_t*>(payload->Data);
    change(player, part, with_step_moved(handler, from, at), say("move a step"));
  }
  ImGui::EndDragDropTarget();
}

void draw_step(Player& player, const std::string& part, const Node& handler, const std::vector<Node>& steps,
               std::size_t at) {
  Ui& ui = player.ui;
  const std::string name = step_name(steps[at]);
  const std::string place = std::to_string(at + 1);
  const StepKind* kind = find_step_kind(name);
  const float side = ImGui::GetFrameHeight();
  const float width = ImGui::GetContentRegionAvail().x - 3 * (side + ui.px(4));
  ImGui::PushID(static_cast<int>(at));
  ImGui::PushStyleVar(ImGuiStyleVar_ButtonTextAlign, ImVec2(0.0F, 0.5F));
  const std::string label =
      shortened(ui.fonts.body, place + "   " + step_words(steps[at]), width - ui.px(12));
  const bool has_key = player.levels.level() == nullptr && !step_key(steps[at]).empty();
  std::string meaning = say(kind != nullptr ? kind->meaning : "");
  const bool has_options = player.levels.level() == nullptr && kind != nullptr && !kind->options().empty();
  if (!label.ends_with(step_words(steps[at]))) meaning = step_words(steps[at]) + "\n" + meaning;
  if (has_key || has_options)
    meaning +=
        "\n" + (has_options ? say("Click it to set its options.") : say("Click it to choose its key."));
  const bool clicked =
      button(ui, label.c_str(), ButtonLook::plain, meaning.c_str(), "step " + place + " " + name, {width, 0});
  ImGui::PopStyleVar();
  if (ui.focus_wanted == "step " + place) {
    ui.focus_wanted.clear();
    focus_item();
    player.focused_step = at;
  }
  if (ImGui::IsItemFocused()) player.focused_step = at;  // also by a click, which shows no focus
  drag(player, part, handler, at, name);
  if (clicked && (has_key || has_options)) ImGui::OpenPopup("keys");
  draw_keys(player, part, handler, steps[at], at);
  const auto small = [&](const char* sign, const char* hint, const char* what) {
    ImGui::SameLine(0, ui.px(4));
    return button(ui, sign, ButtonLook::quiet, hint, what + (" " + place), {side, 0});
  };
  if (small("↑", later("Earlier"), "earlier") && at > 0)
    change(player, part, with_step_moved(handler, at, at - 1), say("{1} earlier", {name}));
  if (small("↓", later("Later"), "later"))
    change(player, part, with_step_moved(handler, at, at + 1), say("{1} later", {name}));
  if (small("✗", later("Take it out"), "remove"))
    change(player, part, without_step(handler, at), say("without {1}", {name}));
  ImGui::PopID();
}

void draw_addition(Player& player, const std::string& part, const Node& handler, std::size_t end) {
  Ui& ui = player.ui;
  if (button(ui, "+ Add a step")) ImGui::OpenPopup("steps");
  if (player.levels.level() == nullptr) ImGui::SameLine();
  if (player.levels.level() == nullptr && button(ui, "Presets")) ImGui::OpenPopup("presets");
  if (ImGui::BeginPopup("steps")) {
    for (const StepKind* kind : step_kinds()) {
      if (!player.may_use_step(part, kind->name)) continue;
      if (ImGui::Selectable(std::string(kind->name).c_str())) {
        change(player, part, with_step(handler, end, string_node(kind->name)), say("with {1}", {kind->name}));
        ui.focus_wanted = "step " + std::to_string(end + 1);
      }
      ui.note("add " + std::string(kind->name));
      if (ImGui::IsItemHovered()) tooltip(ui, kind->meaning);
    }
    ImGui::EndPopup();
  }
  if (!ImGui::BeginPopup("presets")) return;
  for (const HandlerPreset& preset : handler_presets()) {
    if (ImGui::Selectable(std::string(preset.name).c_str())) {
      change(player, part, string_node(preset.name), say("handler {1}", {preset.name}));
    }
    ui.note("preset " + std::string(preset.name));
    if (ImGui::IsItemHovered()) tooltip(ui, preset.meaning);
  }
  ImGui::EndPopup();
}

}  // namespace

void draw_handler(Player& player) {
  // A level shows its handler whatever card was clicked.
  const std::string part =
      player.levels.level() != nullptr ? player.session.consumer() : player.part_in_hand();
  const PartKind* kind = player.kind_of(part);
  if (kind == nullptr || kind->role != Role::consumer) return;
  const Node handler = handler_in(player.session.seen(), part);
  const std::vector<Node> steps = handler_steps(handler);
  heading(player.ui, say("Handler of {1}", {part}));
  // Of a level with a switch the steps are not built by hand.
  const ChangeRule* rule = player.levels.rule(part, "handler");
  const bool allowed = player.levels.level() == nullptr || (rule != nullptr && rule->one_of.empty());
  player.focused_step.reset();
  for (std::size_t at = 0; at < steps.size(); ++at) {
    if (allowed) {
      draw_step(player, part, handler, steps, at);
    } else {
      text(player.ui.theme.faint, player.ui.fonts.body,
           std::to_string(at + 1) + "   " + step_name(steps[at]));
    }
  }
  if (allowed) draw_addition(player, part, handler, steps.size());
  const std::string note = player.session.note_of("board." + part + ".handler");
  if (!note.empty())
    wrapped(player.ui.theme.warning, player.ui.fonts.small, say("This handler {1}.", {note}));
}

}  // namespace ackboard
