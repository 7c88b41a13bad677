// Everything that differs between the supported releases of Dear ImGui: 1.86, and 1.90 to 1.92.
// No other file of the player tests IMGUI_VERSION_NUM.
#pragma once

#include <imgui.h>
#include <imgui_internal.h>

// Debian installs the backends in a folder of their own; conda-forge and vcpkg install them beside imgui.h.
#if __has_include(<backends/imgui_impl_opengl3.h>)
#include <backends/imgui_impl_glfw.h>
#include <backends/imgui_impl_opengl3.h>
#else
#include <imgui_impl_glfw.h>
#include <imgui_impl_opengl3.h>
#endif

#include <array>

#include "gui/views/keys.hpp"

namespace ackboard {

// ---- Input

// From 1.87 on, ImGui queues input events. Before, it samples the keys once a frame and misses a quick press.
inline constexpr bool kImGuiQueuesInput = IMGUI_VERSION_NUM >= 18700;

struct KeyOfImGui {
  Key key;
  ImGuiKey of_imgui;
};

// The keys that ImGui's own widgets react to. The player's commands get their keys from Player::press().
inline constexpr std::array kKeysOfImGui{
    KeyOfImGui{Key::tab, ImGuiKey_Tab},
    KeyOfImGui{Key::left, ImGuiKey_LeftArrow},
    KeyOfImGui{Key::right, ImGuiKey_RightArrow},
    KeyOfImGui{Key::up, ImGuiKey_UpArrow},
    KeyOfImGui{Key::down, ImGuiKey_DownArrow},
    KeyOfImGui{Key::page_up, ImGuiKey_PageUp},
    KeyOfImGui{Key::page_down, ImGuiKey_PageDown},
    KeyOfImGui{Key::home, ImGuiKey_Home},
    KeyOfImGui{Key::end, ImGuiKey_End},
    KeyOfImGui{Key::insert, ImGuiKey_Insert},
    KeyOfImGui{Key::remove, ImGuiKey_Delete},
    KeyOfImGui{Key::backspace, ImGuiKey_Backspace},
    KeyOfImGui{Key::space, ImGuiKey_Space},
    KeyOfImGui{Key::enter, ImGuiKey_Enter},
    KeyOfImGui{Key::escape, ImGuiKey_Escape},
    KeyOfImGui{letter('A'), ImGuiKey_A},
    KeyOfImGui{letter('C'), ImGuiKey_C},
    KeyOfImGui{letter('V'), ImGuiKey_V},
    KeyOfImGui{letter('X'), ImGuiKey_X},
    KeyOfImGui{letter('Y'), ImGuiKey_Y},
    KeyOfImGui{letter('Z'), ImGuiKey_Z},
};

// Configures a new context. With a GLFW window, call it after the backend's initialisation.
inline void set_up_imgui() {
  ImGuiIO& io = ImGui::GetIO();
  io.IniFilename = nullptr;
  io.ConfigFlags |= ImGuiConfigFlags_NavEnableKeyboard;
#if IMGUI_VERSION_NUM < 18700
  for (const KeyOfImGui& each : kKeysOfImGui) io.KeyMap[each.of_imgui] = static_cast<int>(each.key);
  io.KeyMap[ImGuiKey_Space] = static_cast<int>(Key::enter);  // see reserve_space_key()
#endif
}

// Space plays and pauses, so it must not also press the focused widget; Enter does that. Call it in every
// frame. Text fields still get their spaces, which arrive as characters.
inline void reserve_space_key() {
#if IMGUI_VERSION_NUM >= 18700
  ImGui::SetKeyOwner(ImGuiKey_Space, ImGuiKeyOwner_Any, ImGuiInputFlags_LockUntilRelease);
#endif
}

// The feed_ functions pass input to ImGui where no GLFW backend does: in a browser and in tests.
#if IMGUI_VERSION_NUM < 18700
inline void feed_pointer(ImVec2 at) { ImGui::GetIO().MousePos = at; }
inline void feed_button(int button, bool down) { ImGui::GetIO().MouseDown[button] = down; }
inline void feed_key(Key key, bool down) { ImGui::GetIO().KeysDown[static_cast<int>(key)] = down; }
inline void feed_modifiers(bool control, bool shift, bool alt) {
  ImGuiIO& io = ImGui::GetIO();
  io.KeyCtrl = control;
  io.KeyShift = shift;
  io.KeyAlt = alt;
}
inline bool is_key_down(ImGuiKey key) { return ImGui::IsKeyDown(ImGui::GetKeyIndex(key)); }
#else
inline void feed_pointer(ImVec2 at) { ImGui::GetIO().AddMousePosEvent(at.x, at.y); }
inline void feed_button(int button, bool down) { ImGui::GetIO().AddMouseButtonEvent(button, down); }
inline void feed_key(Key key, bool down) {
  for (const KeyOfImGui& each : kKeysOfImGui) {
    if (each.key == key) ImGui::GetIO().AddKeyEvent(each.of_imgui, down);
  }
}
inline void feed_modifiers(bool control, bool shift, bool alt) {
  ImGuiIO& io = ImGui::GetIO();
  io.AddKeyEvent(ImGuiMod_Ctrl, control);
  io.AddKeyEvent(ImGuiMod_Shift, shift);
  io.AddKeyEvent(ImGuiMod_Alt, alt);
}
inline bool is_key_down(ImGuiKey key) { return ImGui::IsKeyDown(key); }
#endif

// ---- Windows and focus

// Like ImGui::BeginChild(), but the keyboard's focus moves freely between the child and its parent.
inline void begin_flat_child(const char* name, ImVec2 size = {0, 0}) {
#if IMGUI_VERSION_NUM >= 19090
  ImGui::BeginChild(name, size, ImGuiChildFlags_NavFlattened);
#else
  ImGui::BeginChild(name, size, false, ImGuiWindowFlags_NavFlattened);
#endif
}

inline void show_focus() {
#if IMGUI_VERSION_NUM >= 19140
  ImGui::SetNavCursorVisible(true);
#else
  ImGui::GetCurrentContext()->NavDisableHighlight = false;
#endif
}

// Like ImGui::InvisibleButton(), but the keyboard can always reach it: from 1.91.4 on, that needs a flag.
// The caller draws the focus.
inline bool invisible_button(const char* name, ImVec2 size) {
#if IMGUI_VERSION_NUM >= 19140
  ImGui::PushStyleColor(ImGuiCol_NavCursor, 0U);
  const bool pressed = ImGui::InvisibleButton(name, size, ImGuiButtonFlags_EnableNav);
  ImGui::PopStyleColor();
  return pressed;
#else
  return ImGui::InvisibleButton(name, size);
#endif
}

// Returns how many misuses of its API ImGui recovered from in the last frame. Older releases assert instead.
inline int imgui_errors() {
#if IMGUI_VERSION_NUM >= 19130
  return ImGui::GetCurrentContext()->ErrorCountCurrentFrame;
#else
  return 0;
#endif
}

// ---- Layout

// Draws a horizontal line that takes no height. From 1.92.7 on, ImGui::Separator() takes its thickness.
inline void thin_separator() {
  ImGui::Separator();
#if IMGUI_VERSION_NUM >= 19270
  ImGui::SetCursorPosY(ImGui::GetCursorPosY() - ImMax(ImGui::GetStyle().SeparatorSize, 1.0F));
#endif
}

// Gives scrollbars the padding that is fixed before 1.92.3. Call it after scaling the style.
inline void set_scrollbar_padding([[maybe_unused]] ImGuiStyle& style) {
#if IMGUI_VERSION_NUM >= 19230
  style.ScrollbarPadding = 3;
#endif
}

// ---- Fonts

#if IMGUI_VERSION_NUM >= 19200
// Returns the height in pixels that the font was loaded with.
inline float font_size(const ImFont* font) { return font->LegacySize; }
inline const ImVector<ImFontGlyph>& glyphs_of(ImFont* font) {
  return font->GetFontBaked(font->LegacySize)->Glyphs;
}

// 1.92 would rasterise a font again for each size that a zoom passes through, with other rounded widths.
// This makes it scale the loaded size, as earlier releases do. Call it after loading the fonts.
inline void keep_loaded_font_sizes() {
  for (ImFont* font : ImGui::GetIO().Fonts->Fonts) {
    font->GetFontBaked(font->LegacySize);
    font->Flags |= ImFontFlags_LockBakedSizes;
  }
  ImGui::GetStyle().FontSizeBase = 0;  // the next frame takes the first font's size
}

// Uploads the font atlas to OpenGL after the fonts changed. From 1.92 on, the backend does that itself.
inline void upload_font_texture() {}
#else
inline float font_size(const ImFont* font) { return font->FontSize; }
inline const ImVector<ImFontGlyph>& glyphs_of(ImFont* font) { return font->Glyphs; }
inline void keep_loaded_font_sizes() {}
inline void upload_font_texture() {
  ImGui_ImplOpenGL3_DestroyFontsTexture();
  ImGui_ImplOpenGL3_CreateFontsTexture();
}
#endif

}  // namespace ackboard
