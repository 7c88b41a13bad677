// Plays the player without a window: finds a widget by its name, clicks it, types, presses keys, and lets
// time pass. ImGui runs with no backend, so a frame takes microseconds.
#pragma once

#include <imgui.h>

#include <filesystem>
#include <string>
#include <string_view>

#include "gui/views/player.hpp"
#include "tests/support/temporary_folder.hpp"

namespace ackboard {

// An ImGui context for as long as it lives. Before Driver::player, which applies a style.
class ImGuiWithoutWindow {
 public:
  ImGuiWithoutWindow(float width, float height);
  ~ImGuiWithoutWindow();
  ImGuiWithoutWindow(const ImGuiWithoutWindow&) = delete;
  ImGuiWithoutWindow& operator=(const ImGuiWithoutWindow&) = delete;
};

// How many tiles a setting has on the stage. Each list of steps has one of its own.
inline std::size_t tiles_of(const ChangeRule& rule) {
  return !rule.steps.empty() ? 0 : rule.spec->type == ParamType::steps ? rule.one_of.size() : 1;
}

class Driver {
 public:
  explicit Driver(float width = 1280, float height = 720);

  // A board of one's own on the workbench: ten payments, prefetch 3, and the acknowledgment of the fourth is
  // lost.
  void open_bench();

  // One frame, in which that much time passes.
  void frame(Duration passed = 16ms);
  void frames(int count);

  [[nodiscard]] bool sees(std::string_view name);
  // Scrolls to the widget first. Fails the test if there is no such widget.
  void click(std::string_view name);
  // Clicks an action of the top bar, or of its menu.
  void choose(std::string_view name);
  void scroll_to(std::string_view name);
  // All text of the screen, from the top of each list to its end, with a space after each line.
  [[nodiscard]] std::string text();
  [[nodiscard]] bool shows(std::string_view words) { return text().find(words) != std::string::npos; }
  // Presses on one widget, moves to the other and lets go.
  void drag(std::string_view from, std::string_view to);
  void click_at(ImVec2 point);
  // Replaces what is in the field and presses Enter.
  void type_into(std::string_view name, const std::string& text);

  // A key as the window would send it: to the player, and to ImGui.
  void key(Key key, bool control = false, bool shift = false);
  void letter(char upper_case) { key(static_cast<Key>(upper_case)); }
  // Moves the keyboard's focus with the arrows until it is on the widget, then presses Enter.
  void press_by_keyboard(std::string_view name);
  void type(const std::string& text);
  // The widget that has the keyboard's focus; empty if none has.
  [[nodiscard]] std::string focused() const;

  // Lets frames pass until the search for the star has ended.
  void wait_for_search();

  // Opens a level and comes to where its board is built: past the message to lose, or the guess.
  void open_to_build(const std::string& level);
  // By clicks on the steps to take and on the settings.
  void build_solution();
  // Runs the board to its end and waits for the search for the star.
  void run_to_verdict();
  void pass(Duration time);

 private:
  ImGuiWithoutWindow imgui_;

 public:
  Player player;
  // Fails the test if there is no such widget.
  const Widget& widget(std::string_view name);

 private:
  void hold(Key key, bool down);
};

}  // namespace ackboard
