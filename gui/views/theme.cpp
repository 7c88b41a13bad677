#include "gui/views/theme.hpp"

#include "gui/views/imgui_compat.hpp"

namespace ackboard {
namespace {

// 0xRRGGBB, and how opaque.
constexpr ImU32 rgb(ImU32 hexadecimal, ImU32 alpha = 0xFF) {
  return (((hexadecimal >> 16U) & 0xFFU) << IM_COL32_R_SHIFT) |
         (((hexadecimal >> 8U) & 0xFFU) << IM_COL32_G_SHIFT) | ((hexadecimal & 0xFFU) << IM_COL32_B_SHIFT) |
         (alpha << IM_COL32_A_SHIFT);
}

constexpr Theme kDark{.background = rgb(0x0F1420),
                      .panel = rgb(0x161D2D),
                      .card = rgb(0x1E2739),
                      .card_hovered = rgb(0x29344C),
                      .border = rgb(0x34405A),
                      .ink = rgb(0x34405A),
                      .text = rgb(0xEEF2FA),
                      .faint = rgb(0x9AA7C0),
                      .accent = rgb(0x5AB0FF),
                      .on_accent = rgb(0x0F1420),
                      .good = rgb(0x4FD6A0),
                      .bad = rgb(0xFF7A7A),
                      .warning = rgb(0xFFC857),
                      .gold = rgb(0xFFC857),
                      .pencil = rgb(0xB79BFF),
                      .shade = rgb(0x070A12, 0xB0),
                      .outline = 0,
                      .border_width = 1.0F};

constexpr Theme kLight{.background = rgb(0xEDF0F6),
                       .panel = rgb(0xF9FAFD),
                       .card = rgb(0xFFFFFF),
                       .card_hovered = rgb(0xE2EAF7),
                       .border = rgb(0xBFC8D9),
                       .ink = rgb(0xCDD5E3),
                       .text = rgb(0x161D2D),
                       .faint = rgb(0x566380),
                       .accent = rgb(0x1668C4),
                       .on_accent = rgb(0xFFFFFF),
                       .good = rgb(0x137A52),
                       .bad = rgb(0xC23535),
                       .warning = rgb(0x946200),
                       .gold = rgb(0xFFB81F),
                       .pencil = rgb(0x6B48B5),
                       .shade = rgb(0x30363F, 0x70),
                       .outline = rgb(0xD5DBE8),
                       .border_width = 1.0F};

constexpr Theme kHighContrast{.background = rgb(0x000000),
                              .panel = rgb(0x000000),
                              .card = rgb(0x000000),
                              .card_hovered = rgb(0x303030),
                              .border = rgb(0xFFFFFF),
                              .ink = rgb(0x4A4A4A),
                              .text = rgb(0xFFFFFF),
                              .faint = rgb(0xD8D8D8),
                              .accent = rgb(0x6CC4FF),
                              .on_accent = rgb(0x000000),
                              .good = rgb(0x6CFF9A),
                              .bad = rgb(0xFF8A80),
                              .warning = rgb(0xFFD500),
                              .gold = rgb(0xFFD500),
                              .pencil = rgb(0xCDB8FF),
                              .shade = rgb(0x000000, 0xC0),
                              .outline = rgb(0xFFFFFF),
                              .border_width = 2.0F};

ImVec4 vec(ImU32 colour) { return ImGui::ColorConvertU32ToFloat4(colour); }

void set_colours(const Theme& theme, ImGuiStyle& style) {
  const auto set = [&style](ImGuiCol which, ImU32 colour) { style.Colors[which] = vec(colour); };
  set(ImGuiCol_Text, theme.text);
  set(ImGuiCol_TextDisabled, theme.faint);
  set(ImGuiCol_WindowBg, theme.background);
  set(ImGuiCol_ChildBg, 0);
  set(ImGuiCol_PopupBg, theme.panel);
  set(ImGuiCol_Border, theme.border);
  set(ImGuiCol_FrameBg, theme.card);
  set(ImGuiCol_FrameBgHovered, theme.card_hovered);
  set(ImGuiCol_FrameBgActive, theme.card_hovered);
  set(ImGuiCol_Button, theme.card);
  set(ImGuiCol_ButtonHovered, theme.card_hovered);
  set(ImGuiCol_ButtonActive, faded(theme.accent, 0.6F));
  set(ImGuiCol_Header, faded(theme.accent, 0.25F));
  set(ImGuiCol_HeaderHovered, faded(theme.accent, 0.35F));
  set(ImGuiCol_HeaderActive, faded(theme.accent, 0.5F));
  set(ImGuiCol_CheckMark, theme.accent);
  set(ImGuiCol_SliderGrab, theme.accent);
  set(ImGuiCol_SliderGrabActive, theme.accent);
  set(ImGuiCol_Separator, theme.border);
  set(ImGuiCol_ScrollbarBg, 0);
  set(ImGuiCol_ScrollbarGrab, theme.border);
  set(ImGuiCol_ScrollbarGrabHovered, theme.faint);
  set(ImGuiCol_ScrollbarGrabActive, theme.faint);
  set(ImGuiCol_NavHighlight, theme.accent);
  set(ImGuiCol_TextSelectedBg, faded(theme.accent, 0.4F));
  set(ImGuiCol_PlotHistogram, theme.accent);
  set(ImGuiCol_TableBorderLight, faded(theme.border, 0.6F));
  set(ImGuiCol_TableBorderStrong, theme.border);
  set(ImGuiCol_TableHeaderBg, 0);
  set(ImGuiCol_ModalWindowDimBg, theme.shade);
}

}  // namespace

Theme theme_of(std::string_view name) {
  return name == "light" ? kLight : name == "high-contrast" ? kHighContrast : kDark;
}

void apply_theme(const Theme& theme, float scale, bool is_for_fingers) {
  ImGuiStyle style;
  set_colours(theme, style);
  style.WindowPadding = {16, 14};
  style.FramePadding = {12, is_for_fingers ? 13.0F : 7.0F};
  style.ItemSpacing = {8, 8};
  style.ItemInnerSpacing = {8, 5};
  style.CellPadding = {4, 3};
  style.WindowRounding = 0;
  style.FrameRounding = 8;
  style.PopupRounding = 12;
  style.GrabRounding = 6;
  style.SelectableTextAlign = {0, 0.5F};
  style.ScrollbarSize = 11;
  style.WindowBorderSize = 0;
  style.ChildBorderSize = 0;
  style.ScaleAllSizes(scale);
  set_scrollbar_padding(style);
  // Borders are not scaled. ImGui 1.92.7 and later would round a thin one down to nothing.
  style.PopupBorderSize = theme.border_width;
  style.FrameBorderSize = theme.outline == 0 ? 0 : theme.border_width;
  ImGui::GetStyle() = style;
}

ImU32 faded(ImU32 colour, float alpha) {
  const auto before = static_cast<float>((colour >> IM_COL32_A_SHIFT) & 0xFFU);
  const auto after = static_cast<ImU32>(before * alpha);
  return (colour & ~IM_COL32_A_MASK) | (after << IM_COL32_A_SHIFT);
}

}  // namespace ackboard
