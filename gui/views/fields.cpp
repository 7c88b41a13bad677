#include "gui/views/fields.hpp"

#include <cmath>
#include <ranges>
#include <utility>

#include "gui/logic/handler_edit.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/views/player.hpp"
#include "gui/views/signs.hpp"
#include "io/document/patch.hpp"
#include "io/text/layout.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/value_text.hpp"

namespace ackboard {
namespace {

using Typed = std::optional<std::string>;

bool takes_names(const ParamSpec& spec) { return spec.may_be_list || spec.type == ParamType::cases; }

// Reads "a, b" or a JSON list. One name alone is no list, unless the parameter must be one.
Node typed_names(const ParamSpec& spec, const std::string& typed) {
  if (Node list = value_from_text(typed); list.kind == Node::Kind::array) return list;
  Node list = empty_node(Node::Kind::array);
  for (const auto name : std::views::split(std::string_view(typed), ',')) {
    const std::string_view text = trimmed(std::string_view(name.begin(), name.end()));
    if (!text.empty()) list.items.push_back(string_node(text));
  }
  if (list.items.empty()) return {};
  return list.items.size() == 1 && spec.may_be_list ? list.items[0] : list;
}

std::string shown_value(const ParamField& field) {
  if (takes_names(field.spec)) return joined(names_in(field.written), ", ");
  if (field.written.kind == Node::Kind::string) return field.written.text;
  if (field.written.kind == Node::Kind::null) return value_text(field.spec, field.usual);

  const auto value = read_value(field.spec, field.written);
  return value ? value_text(field.spec, *value) : field.written.text;
}

Typed draw_boolean(Ui& ui, const ParamField& field, const std::string& shown) {
  const bool on = (shown.empty() ? field.spec.unset : std::string_view(shown)) == "true";
  return switch_field(ui, "", field.name, on) ? Typed(on ? "false" : "true") : std::nullopt;
}

Typed draw_choice(Ui& ui, const ParamField& field, const std::string& shown) {
  const bool of_parts = field.spec.type == ParamType::part;
  const auto words = [of_parts](std::string_view choice) {
    return choice.empty() ? say("default") : of_parts ? std::string(choice) : with_words(choice);
  };
  std::vector<std::string_view> values(field.spec.choices.begin(), field.spec.choices.end());
  if (of_parts) values.assign(field.parts.begin(), field.parts.end());
  if (!field.spec.required && field.written.kind != Node::Kind::null) values.emplace_back();
  std::vector<FieldChoice> choices;
  choices.reserve(values.size());
  for (const std::string_view value : values)
    choices.push_back({std::string(value.empty() ? "default" : value), words(value)});
  const std::optional<std::size_t> chosen = choice_field(ui, field.name, words(shown), choices);
  return chosen ? Typed(values[*chosen]) : std::nullopt;
}

Typed draw_count_buttons(Ui& ui, const ParamField& field, const std::string& shown) {
  const auto count = parse_amount(Quantity::count, shown);
  const auto small = [&](const char* sign, const char* what) {
    ImGui::SameLine(0, ui.px(4));
    return button(ui, sign, ButtonLook::plain, nullptr, field.name + what, {ImGui::GetFrameHeight(), 0});
  };
  const auto* bound = std::get_if<std::int64_t>(&field.spec.least);
  const std::int64_t least = bound != nullptr ? *bound : 0;
  Typed typed;
  if (small("−", " less") && count && *count > least) typed = std::to_string(*count - 1);
  if (small("+", " more")) typed = std::to_string(count ? *count + 1 : least);
  return typed;
}

Typed draw_typed(Ui& ui, const ParamField& field, const std::string& shown, const TextSetter& apply) {
  const bool counts = field.spec.type == ParamType::count;
  const float width =
      ImGui::GetContentRegionAvail().x - (counts ? 2 * (ImGui::GetFrameHeight() + ui.px(4)) : 0);
  const std::string unset = say(field.spec.unset);
  const bool fits = ImGui::CalcTextSize(unset.c_str()).x <= width - 2 * ImGui::GetStyle().FramePadding.x;
  text_field(ui, field.name, shown, width, apply, fits ? unset : "");
  Typed typed = counts ? draw_count_buttons(ui, field, shown) : std::nullopt;
  if (shown.empty() && !fits) wrapped(ui.theme.faint, ui.fonts.small, say("Default: {1}", {unset}));
  return typed;
}

// Returns nothing, and tells why, if the parameter cannot have that value.
std::optional<Node> typed_value(Player& player, const ParamSpec& spec, const std::string& typed) {
  if (typed.empty()) return Node{};
  Node value = takes_names(spec) ? typed_names(spec, typed) : value_from_text(typed);
  if (value.kind == Node::Kind::null && takes_names(spec)) return value;
  const bool is_word = spec.type == ParamType::choice || spec.type == ParamType::part ||
                       spec.type == ParamType::name || spec.type == ParamType::topic;
  if ((is_word && !takes_names(spec)) ||
      (value.kind != Node::Kind::array && spec.type == ParamType::arrivals))
    value = string_node(typed);
  const bool is_list = spec.may_be_list && !value.items.empty();
  for (const Node& each :
       is_list ? std::vector<Node>(value.items.begin(), value.items.end()) : std::vector{value}) {
    if (const auto read = read_value(spec, each); !read) {
      player.tell(with_words(spec.name) + ": " + read.error(), true);
      return std::nullopt;
    }
  }
  return value;
}

void draw_param_name(const Ui& ui, const ParamField& field) {
  const ParamSpec& spec = field.spec;
  ImGui::AlignTextToFramePadding();
  wrapped(field.written.kind != Node::Kind::null ? ui.theme.text : ui.theme.faint, ui.fonts.body,
          with_words(spec.name));
  if (!ImGui::IsItemHovered()) return;
  std::string words = say(spec.meaning);
  const std::string bounds = bounds_text(spec);
  if (!bounds.empty()) words += "\n" + bounds;
  if (!spec.source.empty()) words += "\n" + say("Default: {1}", {say(spec.source)});
  tooltip(ui, words);
}

}  // namespace

void text_field(Ui& ui, const std::string& name, const std::string& shown, float width,
                const TextSetter& apply, const std::string& hint) {
  constexpr std::size_t kRoomToType = 256;
  std::string buffer = shown;
  buffer.resize(shown.size() + kRoomToType);
  ImGui::PushID(name.c_str());
  ImGui::SetNextItemWidth(width);
  const bool entered =
      ImGui::InputTextWithHint("##text", hint.c_str(), buffer.data(), buffer.size(),
                               ImGuiInputTextFlags_EnterReturnsTrue | ImGuiInputTextFlags_AutoSelectAll);
  ImGui::PopID();
  ui.note(name);
  buffer.resize(buffer.find('\0'));
  Ui::Typing& typing = ui.typing;
  if (ImGui::IsItemDeactivated() && is_key_down(ImGuiKey_Escape)) typing.apply = nullptr;
  if (!ImGui::IsItemActive() && !entered) return;
  if (typing.field != ImGui::GetItemID() && typing.apply) ui.deferred.push_back(std::move(typing.apply));
  // The player applies this text after the first frame in which the field is not active.
  typing = {ImGui::GetItemID(), entered ? 0 : ImGui::GetFrameCount(), nullptr};
  if (buffer != shown) typing.apply = [apply, buffer] { apply(buffer); };
}

bool switch_field(Ui& ui, const std::string& label, const std::string& name, bool is_on, ImU32 colour,
                  float width) {
  const Signs signs(ui);
  const ImVec2 from = ImGui::GetCursorScreenPos();
  const float indent = ui.px(54), room = (width > 0 ? width : ImGui::GetContentRegionAvail().x) - indent;
  const float words = signs.height_of_lines(kBodyText, label, room, true);
  const Box box{from,
                {from.x + (label.empty() ? ui.px(44)
                                         : indent + std::min(room, signs.size_of(kBodyText, label, true).x)),
                 from.y + std::max(ImGui::GetFrameHeight(), words)}};
  const bool pressed = touch(ui, name, box).pressed;
  const float middle = box.middle().y;
  signs.slider({{from.x, middle - ui.px(12)}, {from.x + ui.px(44), middle + ui.px(12)}},
               eased(ui, name, is_on ? 1 : 0), colour != 0 ? colour : ui.theme.good);
  signs.lines({from.x + indent, middle - words / 2 + ui.px(1)}, kBodyText, ui.theme.text, label, room, true);
  return pressed;
}

std::optional<std::size_t> choice_field(Ui& ui, const std::string& name, const std::string& shown,
                                        const std::vector<FieldChoice>& choices) {
  ImGui::SetNextItemWidth(-1);
  const bool open = ImGui::BeginCombo(("##" + name).c_str(), shown.c_str(), ImGuiComboFlags_HeightLarge);
  ui.note(name);
  if (!open) return std::nullopt;
  std::optional<std::size_t> chosen;
  for (std::size_t at = 0; at < choices.size(); ++at) {
    if (menu_item(ui, choices[at].label, (name + " ").append(choices[at].name), choices[at].label == shown))
      chosen = at;
  }
  scroll_by_dragging();
  ImGui::EndCombo();
  return chosen;
}

bool title_row(Ui& ui, std::string_view title, std::string_view close_name) {
  ImGui::AlignTextToFramePadding();
  text(ui.theme.text, ui.fonts.title, title);
  const float side = ImGui::GetFrameHeight();
  ImGui::SameLine(ImGui::GetWindowContentRegionMax().x - side);
  return button(ui, "✗##close", ButtonLook::quiet, later("Close (Esc)"), close_name, {side, 0});
}

bool begin_params() {
  if (!ImGui::BeginTable("parameters", 2)) return false;
  ImGui::TableSetupColumn("name", ImGuiTableColumnFlags_WidthStretch, 1.0F);
  ImGui::TableSetupColumn("value", ImGuiTableColumnFlags_WidthStretch, 1.2F);
  return true;
}

void name_row(Ui& ui, const std::string& widget, const std::string& name, const TextSetter& rename) {
  ImGui::TableNextColumn();
  ImGui::AlignTextToFramePadding();
  text(ui.theme.text, ui.fonts.body, "name");
  ImGui::TableNextColumn();
  text_field(ui, widget, name, -1, rename);
}

void draw_param(Player& player, const ParamField& field, const std::function<void(Node)>& set) {
  Ui& ui = player.ui;
  const ParamSpec& spec = field.spec;
  const std::string shown = shown_value(field);
  ImGui::TableNextRow();
  ImGui::TableNextColumn();
  draw_param_name(ui, field);
  ImGui::TableNextColumn();
  const bool chooses = spec.type == ParamType::choice || spec.type == ParamType::part;
  const TextSetter apply = [&player, spec, set](const std::string& typed) {
    if (std::optional<Node> value = typed_value(player, spec, typed)) set(std::move(*value));
  };
  ImGui::PushID(field.name.c_str());
  const Typed chosen = spec.type == ParamType::boolean ? draw_boolean(ui, field, shown)
                       : chooses                       ? draw_choice(ui, field, shown)
                                                       : draw_typed(ui, field, shown, apply);
  ImGui::PopID();
  if (chosen) apply(*chosen);
}

bool flowing_button(Ui& ui, const std::string& label, const std::string& name, bool is_first, ButtonLook look,
                    const char* hint) {
  if (!is_first) {
    ImGui::SameLine();
    const float width =
        text_size(ui.fonts.bold, font_size(ui.fonts.bold), label).x + 2 * ImGui::GetStyle().FramePadding.x;
    if (width > ImGui::GetContentRegionAvail().x) ImGui::NewLine();
  }
  ImGui::PushID(name.c_str());
  const bool pressed = button(ui, label.c_str(), look, hint, name);
  ImGui::PopID();
  return pressed;
}

bool remove_button(Ui& ui, const std::string& name) {
  ImGui::SameLine(0, ui.px(4));
  ImGui::PushID(name.c_str());
  const bool pressed =
      button(ui, "✗", ButtonLook::quiet, later("Remove"), name, {ImGui::GetFrameHeight(), 0});
  ImGui::PopID();
  return pressed;
}

float width_beside_remove_button(const Ui& ui) {
  return ImGui::GetContentRegionAvail().x - ImGui::GetFrameHeight() - ui.px(4);
}

void scroll_by_dragging() {
  const ImGuiIO& io = ImGui::GetIO();
  const ImGuiContext& context = *ImGui::GetCurrentContext();
  const ImGuiWindow& window = *ImGui::GetCurrentWindow();
  const ImVec2 dragged = ImGui::GetMouseDragDelta(ImGuiMouseButton_Left, ImGui::GetFontSize());
  if (!io.MouseDown[0] || std::abs(dragged.y) <= std::abs(dragged.x) || context.DragDropActive ||
      context.HoveredWindow != &window || window.ScrollMax.y <= 0 ||
      !window.InnerRect.Contains(io.MouseClickedPos[0]))
    return;
  ImGui::ClearActiveID();  // the button under the finger is not pressed
  ImGui::SetScrollY(ImGui::GetScrollY() - io.MouseDelta.y);
}

}  // namespace ackboard
