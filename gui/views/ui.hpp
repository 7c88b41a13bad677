// What all views share: colours, fonts, the scale, and small widgets that look alike everywhere.
//
// Each widget that can be acted on has a name and notes where it is, so that a test finds it as a person
// does: by what it says.
#pragma once

#include <imgui.h>

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "gui/views/fonts.hpp"
#include "gui/views/theme.hpp"

namespace ackboard {

struct Box {
  ImVec2 from{}, to{};

  [[nodiscard]] float width() const { return to.x - from.x; }
  [[nodiscard]] float height() const { return to.y - from.y; }
  [[nodiscard]] ImVec2 middle() const { return {(from.x + to.x) / 2, (from.y + to.y) / 2}; }
  [[nodiscard]] Box grown(float by) const { return {{from.x - by, from.y - by}, {to.x + by, to.y + by}}; }
  [[nodiscard]] bool contains(ImVec2 at) const {
    return at.x >= from.x && at.x < to.x && at.y >= from.y && at.y < to.y;
  }
};

struct Widget {
  std::string name;
  ImVec2 from, to;  // corners, in pixels
  bool focused = false;
  ImGuiID window = 0;
};

struct Ui {
  Theme theme = theme_of("dark");
  Fonts fonts;
  float scale = 1;
  bool is_narrow = false;  // the screens stack their parts, and have targets for a finger
  bool reduced_motion = false;
  bool is_animating = false;  // the next frame will differ from this one
  double seconds = 0;         // that passed for the person
  bool records = false;
  std::vector<Widget> widgets;  // of this frame, if it records
  ImVec2 pressed_last{-1, -1};  // where the pointer was pressed or let go last
  std::string focus_wanted;     // the step of this place, or the link of this name, gets the keyboard's focus
  std::string area_wanted;      // the window of this name gets it
  // The field that is being edited, as of that frame. See text_field().
  struct Typing {
    ImGuiID field = 0;
    int frame = 0;
    std::function<void()> apply;
  };
  Typing typing;
  std::vector<std::function<void()>> deferred;  // actions that wait until the frame is drawn

  // Applies a text that was typed but not yet confirmed.
  void finish_typing();

  [[nodiscard]] float margin() const { return px(is_narrow ? 16 : 32); }  // at both sides of a screen
  [[nodiscard]] float px(float size) const { return size * scale; }
  // The item just drawn has this name.
  void note(std::string_view name);
  void note(std::string_view name, ImVec2 from, ImVec2 to);
};

// A window that stands where the layout puts it.
inline constexpr ImGuiWindowFlags kPaneFlags = ImGuiWindowFlags_NoTitleBar | ImGuiWindowFlags_NoResize |
                                               ImGuiWindowFlags_NoMove | ImGuiWindowFlags_NoSavedSettings;
// It lies below the overlays, whatever is clicked.
inline constexpr ImGuiWindowFlags kBackPaneFlags = kPaneFlags | ImGuiWindowFlags_NoBringToFrontOnFocus;
// Begins a pane between two corners. End it with ImGui::End().
void begin_pane(const char* name, ImVec2 from, ImVec2 to, ImGuiWindowFlags flags = kBackPaneFlags);

// A straight line along which something moves.
struct Track {
  ImVec2 from, to;
  [[nodiscard]] ImVec2 at(double share) const {
    const auto part = static_cast<float>(share);
    return {from.x + (to.x - from.x) * part, from.y + (to.y - from.y) * part};
  }
};

// Gives the keyboard's focus to the item just drawn, or to that window, and shows it. During a frame.
void focus_item();
void focus_area(const std::string& window);
// The keyboard's focus stays where it is although ImGui moves it with the keys that are pressed: they are
// commands.
void keep_focus_from_commands();

// An area that can be pressed by pointer, finger or keyboard. It shows when it has the focus.
struct Touched {
  bool pressed = false, hovered = false, held = false;
};
Touched touch(Ui& ui, const std::string& name, Box box, const char* hint = nullptr);

// Returns a value that glides towards `target` from frame to frame, or `target` itself under reduced motion.
float eased(Ui& ui, const std::string& name, float target);

// A row of a menu or list. `label` is translated already.
bool menu_item(Ui& ui, const std::string& label, std::string_view name, bool is_selected = false);

enum class ButtonLook { plain, accent, quiet, outlined, link };

// The name is what the label says unless one is given. `hint` is shown while the pointer is over it.
bool button(Ui& ui, const char* label, ButtonLook look = ButtonLook::plain, const char* hint = nullptr,
            std::string_view name = {}, ImVec2 size = {0, 0});
bool toggle(Ui& ui, const char* label, bool on, const char* hint = nullptr, std::string_view name = {});

void text(ImU32 colour, ImFont* font, std::string_view words);
// In lines as wide as the room that is left, or as `width`.
void wrapped(ImU32 colour, ImFont* font, std::string_view words, float width = 0);
// The words in lines of at most that width, broken at spaces alone, and not between a number and its unit.
// ImGui breaks after each '.', also within a number. A single word that is wider is left whole.
std::string in_lines(ImFont* font, std::string_view marked, float width);
void heading(const Ui& ui, std::string_view words);
void tooltip(const Ui& ui, std::string_view words);

// Text on a draw list, cut off with an ellipsis where it is wider than `most`.
void draw_text(ImDrawList& list, ImFont* font, float size, ImVec2 at, ImU32 colour, std::string_view words,
               float most = 0);
ImVec2 text_size(ImFont* font, float size, std::string_view words);

}  // namespace ackboard
