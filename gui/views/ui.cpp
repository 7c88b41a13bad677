#include "gui/views/ui.hpp"

#include <imgui_internal.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "explain/diagram/prose.hpp"
#include "gui/logic/texts.hpp"

namespace ackboard {

void Ui::note(std::string_view name) { note(name, ImGui::GetItemRectMin(), ImGui::GetItemRectMax()); }

void Ui::note(std::string_view name, ImVec2 from, ImVec2 to) {
  if (!records) return;
  widgets.push_back({std::string(name), from, to, ImGui::IsItemFocused(), ImGui::GetCurrentWindowRead()->ID});
}

void Ui::finish_typing() {
  if (const std::function<void()> apply = std::exchange(typing.apply, nullptr)) {
    if (ImGui::GetActiveID() == typing.field) ImGui::ClearActiveID();
    apply();
  }
}

void begin_pane(const char* name, ImVec2 from, ImVec2 to, ImGuiWindowFlags flags) {
  ImGui::SetNextWindowPos(from);
  ImGui::SetNextWindowSize({std::max(1.0F, to.x - from.x), std::max(1.0F, to.y - from.y)});
  // A pane that appears after an edit must not close the menu or leave the field where the edit was made.
  const bool is_busy = ImGui::IsAnyItemActive() || !ImGui::GetCurrentContext()->OpenPopupStack.empty();
  ImGui::Begin(
      name, nullptr,
      flags |
          (is_busy && (flags & kBackPaneFlags) == kBackPaneFlags ? ImGuiWindowFlags_NoFocusOnAppearing : 0));
}

void focus_item() {
  ImGui::SetFocusID(ImGui::GetItemID(), ImGui::GetCurrentContext()->CurrentWindow);
  show_focus();
}

void focus_area(const std::string& window) {
  ImGuiWindow* found = ImGui::FindWindowByName(window.c_str());
  if (found == nullptr) return;
  ImGui::FocusWindow(found);
  ImGui::NavInitWindow(found, false);
  show_focus();
}

void keep_focus_from_commands() {
  static constexpr std::array kAlone{ImGuiKey_Home, ImGuiKey_End, ImGuiKey_PageUp, ImGuiKey_PageDown};
  static constexpr std::array kArrows{ImGuiKey_LeftArrow, ImGuiKey_RightArrow, ImGuiKey_UpArrow,
                                      ImGuiKey_DownArrow};
  const ImGuiIO& io = ImGui::GetIO();
  const bool moves =
      std::any_of(kAlone.begin(), kAlone.end(), is_key_down) ||
      ((io.KeyCtrl || io.KeyShift) && std::any_of(kArrows.begin(), kArrows.end(), is_key_down));
  if (moves && !io.WantTextInput) ImGui::NavMoveRequestCancel();
}

Touched touch(Ui& ui, const std::string& name, Box box, const char* hint) {
  ImGui::SetCursorScreenPos(box.from);
  ImGui::PushStyleColor(ImGuiCol_NavHighlight, 0U);
  Touched touched;
  touched.pressed =
      invisible_button(name.c_str(), {std::max(1.0F, box.width()), std::max(1.0F, box.height())});
  ImGui::PopStyleColor();
  touched.hovered = ImGui::IsItemHovered();
  touched.held = ImGui::IsItemActive();
  ui.note(name);
  const ImGuiIO& io = ImGui::GetIO();
  if (ImGui::IsItemFocused() && io.NavVisible) {
    const Box ring = box.grown(ui.px(3));
    ImGui::GetWindowDrawList()->AddRect(ring.from, ring.to, ui.theme.accent, ui.px(12), 0, ui.px(2));
  }
  // A hint stays away after a press, so that it does not cover the result.
  if (ImGui::IsMouseDown(ImGuiMouseButton_Left) || ImGui::IsMouseReleased(ImGuiMouseButton_Left))
    ui.pressed_last = io.MousePos;
  const bool has_moved =
      std::abs(io.MousePos.x - ui.pressed_last.x) + std::abs(io.MousePos.y - ui.pressed_last.y) > ui.px(6);
  if (hint != nullptr && touched.hovered && has_moved) tooltip(ui, hint);
  return touched;
}

float eased(Ui& ui, const std::string& name, float target) {
  constexpr float kPerSecond = 16, kNearEnough = 0.01F;
  float& value = *ImGui::GetStateStorage()->GetFloatRef(ImGui::GetID(("eased " + name).c_str()), target);
  value += (target - value) * std::min(1.0F, kPerSecond * ImGui::GetIO().DeltaTime);
  if (ui.reduced_motion || std::abs(target - value) < kNearEnough) return value = target;
  ui.is_animating = true;
  return value;
}

bool menu_item(Ui& ui, const std::string& label, std::string_view name, bool is_selected) {
  const float height = ImGui::GetFrameHeight() - ImGui::GetStyle().ItemSpacing.y;
  const bool pressed = ImGui::Selectable(label.c_str(), is_selected, 0, {0, height});
  ui.note(name);
  return pressed;
}

bool button(Ui& ui, const char* label, ButtonLook look, const char* hint, std::string_view name,
            ImVec2 size) {
  int colours = 0;
  const auto push = [&colours](ImGuiCol which, ImU32 colour) {
    ImGui::PushStyleColor(which, colour);
    ++colours;
  };
  if (look == ButtonLook::accent) {
    push(ImGuiCol_Button, ui.theme.accent);
    push(ImGuiCol_ButtonHovered, faded(ui.theme.accent, 0.85F));
    push(ImGuiCol_ButtonActive, faded(ui.theme.accent, 0.7F));
    push(ImGuiCol_Text, ui.theme.on_accent);
  }
  if (look >= ButtonLook::quiet) {
    push(ImGuiCol_Button, 0);
    push(ImGuiCol_Border, look == ButtonLook::outlined ? ui.theme.border : 0);
    push(ImGuiCol_Text, look == ButtonLook::quiet  ? ui.theme.faint
                        : look == ButtonLook::link ? ui.theme.accent
                                                   : ui.theme.text);
  }
  const bool is_bold = look != ButtonLook::plain && look != ButtonLook::quiet;
  ImGui::PushFont(is_bold ? ui.fonts.bold : ui.fonts.body);
  ImGui::PushStyleVar(ImGuiStyleVar_FrameBorderSize,
                      look == ButtonLook::outlined ? ui.px(1.5F) : ImGui::GetStyle().FrameBorderSize);
  // The padding would push the label of a square button off its center.
  ImGui::PushStyleVar(ImGuiStyleVar_FramePadding,
                      {size.x > 0 && size.x < ui.px(60) ? 0 : ImGui::GetStyle().FramePadding.x,
                       ImGui::GetStyle().FramePadding.y});
  const bool pressed = ImGui::Button(say(label).c_str(), size);
  ImGui::PopStyleVar(2);
  ImGui::PopFont();
  ImGui::PopStyleColor(colours);
  ui.note(name.empty() ? std::string_view(label) : name);
  if (hint != nullptr && ImGui::IsItemHovered()) tooltip(ui, hint);
  return pressed;
}

bool toggle(Ui& ui, const char* label, bool on, const char* hint, std::string_view name) {
  if (on) {
    ImGui::PushStyleColor(ImGuiCol_Button, faded(ui.theme.accent, 0.3F));
    ImGui::PushStyleColor(ImGuiCol_Border, ui.theme.accent);
  }
  const bool pressed = button(ui, label, ButtonLook::plain, hint, name);
  if (on) ImGui::PopStyleColor(2);
  return pressed;
}

void text(ImU32 colour, ImFont* font, std::string_view words) {
  const std::string said = say(words);
  ImGui::PushFont(font);
  ImGui::PushStyleColor(ImGuiCol_Text, colour);
  ImGui::TextUnformatted(said.data(), said.data() + said.size());
  ImGui::PopStyleColor();
  ImGui::PopFont();
}

namespace {

bool begins_with_unit(std::string_view words) {
  static constexpr std::array<std::string_view, 14> kUnits{"ns", "us", "ms", "s", "min",  "h",   "d",
                                                           "MB", "GB", "KB", "B", "vCPU", "USD", "USD/mo"};
  const std::string_view word = words.substr(0, words.find_first_of(" \n.,;:)"));
  return std::find(kUnits.begin(), kUnits.end(), word) != kUnits.end();
}

// Whether the last word is a number.
bool ends_with_number(std::string_view words) {
  const std::string_view last = words.substr(words.find_last_of(" \n") + 1);
  return !last.empty() && last.find_first_not_of("0123456789.,") == std::string_view::npos;
}

}  // namespace

std::string in_lines(ImFont* font, std::string_view marked, float width) {
  const std::string plain = with_curly_quotes(std::string(marked));
  std::string lines;
  const std::string_view words = plain;
  std::size_t line = 0, last = 0;  // where the line begins, and the last place where it may end
  for (std::size_t at = 0; at <= words.size(); ++at) {
    const bool ends = at == words.size() || words[at] == '\n';
    if (!ends && words[at] != ' ') continue;
    if (!ends && ends_with_number(words.substr(line, at - line)) && begins_with_unit(words.substr(at + 1)))
      continue;
    if (last > line && text_size(font, font_size(font), words.substr(line, at - line)).x > width) {
      lines.append(words.substr(line, last - line)) += '\n';
      line = last + 1;
    }
    last = at;
    if (!ends) continue;
    lines += words.substr(line, at - line);
    if (at < words.size()) lines += '\n';
    line = at + 1;
  }
  return lines;
}

void wrapped(ImU32 colour, ImFont* font, std::string_view words, float width) {
  ImGui::PushTextWrapPos(width > 0 ? ImGui::GetCursorPosX() + width : 0);  // for words that are wider
  text(colour, font, in_lines(font, say(words), width > 0 ? width : ImGui::GetContentRegionAvail().x));
  ImGui::PopTextWrapPos();
}

void heading(const Ui& ui, std::string_view words) { text(ui.theme.text, ui.fonts.bold, words); }

void tooltip(const Ui& ui, std::string_view words) {
  // Beside a pane at the side, not over what stands below in it.
  const ImVec2 from = ImGui::GetItemRectMin(), to = ImGui::GetItemRectMax();
  const float room = ImGui::GetIO().DisplaySize.x, away = ui.px(12);
  const ImGuiWindow* pane = ImGui::GetCurrentWindow()->RootWindow;
  if (pane->Pos.x > room * 0.5F) {
    ImGui::SetNextWindowPos({std::min(from.x, pane->Pos.x) - away, from.y}, ImGuiCond_Always, {1, 0});
  } else if (pane->Pos.x + pane->Size.x < room * 0.5F) {
    ImGui::SetNextWindowPos({std::max(to.x, pane->Pos.x + pane->Size.x) + away, from.y});
  }
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, ImVec2(ui.px(10), ui.px(8)));
  ImGui::BeginTooltip();
  wrapped(ui.theme.text, ui.fonts.body, words, ui.px(320));
  ImGui::EndTooltip();
  ImGui::PopStyleVar();
}

ImVec2 text_size(ImFont* font, float size, std::string_view words) {
  return font->CalcTextSizeA(size, 1e6F, 0, words.data(), words.data() + words.size());
}

void draw_text(ImDrawList& list, ImFont* font, float size, ImVec2 at, ImU32 colour, std::string_view words,
               float most) {
  if (most <= 0 || text_size(font, size, words).x <= most)
    return list.AddText(font, size, at, colour, words.data(), words.data() + words.size());
  std::string cut(words);
  while (!cut.empty() && text_size(font, size, cut + "…").x > most) {
    // A character may have several bytes: all that follow the first, and that one.
    while (cut.size() > 1 && (static_cast<unsigned char>(cut.back()) & 0xC0U) == 0x80U) cut.pop_back();
    cut.pop_back();
  }
  list.AddText(font, size, at, colour, (cut + "…").c_str());
}

}  // namespace ackboard
