// Where things stand on the stage of a level: in columns or, in a window for the hand, one above the other.
#pragma once

#include <imgui.h>

#include "gui/logic/stage.hpp"
#include "gui/views/ui.hpp"

namespace ackboard {

struct Box {
  ImVec2 from{}, to{};
  [[nodiscard]] float width() const { return to.x - from.x; }
  [[nodiscard]] float height() const { return to.y - from.y; }
  [[nodiscard]] ImVec2 middle() const { return {(from.x + to.x) / 2, (from.y + to.y) / 2}; }
};

struct StageLayout {
  bool is_stacked = false;
  float margin = 0;   // beside all columns
  Box top;            // the bar with the title
  ImVec2 headline{};  // where it begins
  Box queue;
  Box worker;
  Box customers;
  Box palette;       // what to build with, where the queue stood
  Box downstream;    // the outbox and what follows it; empty if it is not shown
  Box bottom;        // the bar with the button
  float titles = 0;  // where the titles of the columns stand; 0: they have none above
};

// Below this width all is stacked.
inline constexpr float kLeastColumns = 900;
bool is_stacked(ImVec2 room, float scale);

// `palette`: how high the steps and settings are on a phone, in pixels.
// `voice`: how high the text at the top is, in pixels; what stands below it makes room, but for a run, whose
// text changes all the time.
// `has_relay`: the board has a relay or a scheduler, which needs a row of its own.
StageLayout lay_out_stage(const Ui& ui, ImVec2 room, Act act, float voice, float palette, bool has_relay);

// How the cards of steps and settings are laid out.
struct PaletteSize {
  std::size_t columns = 1;
  float tile = 0, knob = 0, gap = 0;  // how high they are, and how far apart
  bool is_split = false;  // the settings stand above the customers, or on a second page of a phone
  float height = 0;       // of all, on a phone
};
PaletteSize palette_size(const Ui& ui, bool is_stacked, ImVec2 room, std::size_t steps, std::size_t knobs);
// A setting that is at least this wide has its buttons beside its words, and otherwise below them.
inline constexpr float kWideKnob = 270;

// The scale at which the stage fills a window; what a person set goes before it where it fits. `monitor`: how
// many pixels there are to one of an ordinary screen.
float stage_scale(ImVec2 room, float wanted, float monitor);

}  // namespace ackboard
