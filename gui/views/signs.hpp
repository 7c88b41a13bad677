// The signs of the level screen: what a person reads without words.
//
// Dashed and violet can still be erased, solid is for good. A disc is a payment, a triangle the answer
// "done".
#pragma once

#include <imgui.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "gui/views/ui.hpp"

namespace ackboard {

enum class Mood : std::uint8_t { none, calm, happy, angry };

// All sizes in pixels; lines are as thick as the scale of the interface asks for.
class Signs {
 public:
  // Draws into the current window. `zoom` is that of a board or a diagram.
  explicit Signs(const Ui& ui, float zoom = 1) : Signs(ui, *ImGui::GetWindowDrawList(), zoom) {}
  Signs(const Ui& ui, ImDrawList& list, float zoom = 1) : ui_(ui), list_(list), zoom_(zoom) {}

  [[nodiscard]] float px(float size) const { return ui_.px(size) * zoom_; }

  // Text whose size is before the scale; `most`: in pixels, cut off beyond.
  void words(ImVec2 at, float size, ImU32 colour, std::string_view words, bool bold = false, float most = 0);
  // The same, with its middle at that height.
  void beside(ImVec2 left, float size, ImU32 colour, std::string_view words, bool bold = false,
              float most = 0);
  void centred(ImVec2 middle, float size, ImU32 colour, std::string_view words, bool bold = false);
  void right(ImVec2 end, float size, ImU32 colour, std::string_view words, bool bold = false);  // ends there
  [[nodiscard]] ImVec2 size_of(float size, std::string_view words, bool bold = false) const;
  // In lines of at most that width; returns how high they are.
  float lines(ImVec2 at, float size, ImU32 colour, std::string_view words, float width, bool bold = false);
  float centred_lines(ImVec2 top, float size, ImU32 colour, std::string_view words, float width,
                      bool bold = false);
  [[nodiscard]] float height_of_lines(float size, std::string_view words, float width,
                                      bool bold = false) const;

  void line(ImVec2 from, ImVec2 to, ImU32 colour, float thick = 1.5F);
  void dashed(ImVec2 from, ImVec2 to, ImU32 colour, float thick = 1.5F);
  void dashed_box(ImVec2 from, ImVec2 to, ImU32 colour, float thick = 1.5F);
  void dashed_circle(ImVec2 middle, float radius, ImU32 colour, float thick = 1.5F);
  void arrow(ImVec2 from, ImVec2 to, ImU32 colour, bool is_dashed = false);
  void panel(ImVec2 from, ImVec2 to, ImU32 fill, ImU32 border, float rounding = 12, float thick = 1);
  // A switch, whose knob is at the left for 0 and at the right for 1.
  void slider(Box box, float position, ImU32 colour);
  void play_sign(ImVec2 middle, float size, ImU32 colour);

  void payment(ImVec2 middle, float radius, std::uint32_t number, bool again = false, float alpha = 1);
  void ring(ImVec2 middle, float radius, std::uint32_t number,
            ImU32 colour);  // the copy that the queue keeps
  // The answer, which points to where it goes: -1 to the left, 0 up.
  void answer(ImVec2 middle, float radius, std::uint32_t number, int direction, float alpha = 1);
  void broken_answer(ImVec2 middle, float radius, float fallen);
  void face(ImVec2 middle, float radius, Mood mood, float alpha = 1);
  void star(ImVec2 middle, float radius, bool won);
  void cross(ImVec2 middle, float size, ImU32 colour, float thick = 3);
  void tick(ImVec2 middle, float size, ImU32 colour);
  void zigzag(ImVec2 from, ImVec2 to, float share, ImU32 colour);
  // -$20 in a chip that ends there; returns where it begins.
  float chip(ImVec2 right_middle, std::string_view words, ImU32 fill, ImU32 text, bool is_pencil = false,
             float size = 13);

 private:
  [[nodiscard]] float height_of(float size) const { return line_height(size, ui_.scale) * zoom_; }
  [[nodiscard]] ImFont* font_of(float size, bool bold) const;
  [[nodiscard]] std::vector<std::string> broken(float size, std::string_view text, float width,
                                                bool bold) const;

  const Ui& ui_;
  ImDrawList& list_;
  float zoom_;
};

}  // namespace ackboard
