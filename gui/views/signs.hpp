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
  void words(ImVec2 at, float size, ImU32 colour, std::string_view words, bool bold = false,
             float most = 0) const;
  // The same, with its middle at that height.
  void beside(ImVec2 left, float size, ImU32 colour, std::string_view words, bool bold = false,
              float most = 0) const;
  void centred(ImVec2 middle, float size, ImU32 colour, std::string_view words, bool bold = false) const;
  void right(ImVec2 end, float size, ImU32 colour, std::string_view words,
             bool bold = false) const;  // ends there
  [[nodiscard]] ImVec2 size_of(float size, std::string_view words, bool bold = false) const;
  // In lines of at most that width; returns how high they are.
  float lines(ImVec2 at, float size, ImU32 colour, std::string_view words, float width,
              bool bold = false) const;
  float centred_lines(ImVec2 top, float size, ImU32 colour, std::string_view words, float width,
                      bool bold = false) const;
  [[nodiscard]] float height_of_lines(float size, std::string_view words, float width,
                                      bool bold = false) const;

  void line(ImVec2 from, ImVec2 to, ImU32 colour, float thick = 1.5F) const;
  void dashed(ImVec2 from, ImVec2 to, ImU32 colour, float thick = 1.5F) const;
  void dashed_box(ImVec2 from, ImVec2 to, ImU32 colour, float thick = 1.5F) const;
  void dashed_circle(ImVec2 middle, float radius, ImU32 colour, float thick = 1.5F) const;
  void arrow(ImVec2 from, ImVec2 to, ImU32 colour, bool is_dashed = false) const;
  void arrow_head(ImVec2 from, ImVec2 tip, float length, ImU32 colour) const;
  void panel(ImVec2 from, ImVec2 to, ImU32 fill, ImU32 border, float rounding = 12, float thick = 1) const;
  // A switch, whose knob is at the left for 0 and at the right for 1.
  void slider(Box box, float position, ImU32 colour) const;
  void play_sign(ImVec2 middle, float size, ImU32 colour) const;

  void payment(ImVec2 middle, float radius, std::uint32_t number, bool again = false, float alpha = 1) const;
  void ring(ImVec2 middle, float radius, std::uint32_t number, ImU32 colour) const;  // the queue's copy
  // An acknowledgment points to where it goes, which is left or up.
  void answer(ImVec2 middle, float radius, std::uint32_t number, bool points_up = false) const;
  void broken_answer(ImVec2 middle, float radius, float fallen) const;
  void face(ImVec2 middle, float radius, Mood mood) const;
  void star(ImVec2 middle, float radius, bool won) const;
  void cross(ImVec2 middle, float size, ImU32 colour, float thick = 3) const;
  void tick(ImVec2 middle, float size, ImU32 colour) const;
  void zigzag(ImVec2 from, ImVec2 to, float share, ImU32 colour) const;
  // -$20 in a chip that ends there, and is dashed if it has no fill. Returns where it begins.
  float chip(ImVec2 right_middle, std::string_view words, ImU32 fill, ImU32 text) const;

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
